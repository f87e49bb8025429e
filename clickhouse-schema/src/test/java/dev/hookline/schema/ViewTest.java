package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewTest {

  @Test
  void aViewFollowsThoseThatItReads() {
    assertThat(View.inDependencyOrder(List.of(view("a", "c"), view("b", "t"), view("c", "b"))))
        .extracting(View::name)
        .containsExactly("b", "c", "a");
  }

  @Test
  void aCycleIsRejected() {
    assertThatThrownBy(() -> View.inDependencyOrder(List.of(view("a", "b"), view("b", "a"))))
        .hasMessage("there is a cycle among the views [a, b]");
  }

  @Test
  void commentLinesAndLineEndingsAreNoChange() {
    String sql =
        """
        -- See ${database}.x;
        CREATE VIEW ${database}.a AS
          -- All.
        SELECT * FROM ${database}.t;
        """
            .replace("\n", "\r\n");
    assertThat(View.of("a.sql", sql).create()).isEqualTo(view("a", "t").create());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE VIEW ${database}.other AS\nSELECT 1",
        "CREATE VIEW a AS\nSELECT 1",
        "CREATE VIEW ${database}.a AS SELECT 1",
        "CREATE VIEW ${database}.a AS\nSELECT 1;\nSELECT 2"
      })
  void anotherFormIsRejected(String sql) {
    assertThatThrownBy(() -> View.of("a.sql", sql))
        .hasMessageStartingWith("views/a.sql must have one statement");
  }

  private static View view(String name, String reads) {
    return View.of(
        name + ".sql",
        "CREATE VIEW ${database}.%s AS\nSELECT * FROM ${database}.%s".formatted(name, reads));
  }
}
