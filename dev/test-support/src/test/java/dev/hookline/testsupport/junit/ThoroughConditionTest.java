package dev.hookline.testsupport.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("bulk") // so that the first tier skips nothing
class ThoroughConditionTest {
  private static final List<String> RUN = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"first", "second", "third"})
  @Thorough(except = 2)
  void anInvocationIsRecorded(String name) {
    RUN.add(name);
  }

  @Test
  @Thorough
  void aWholeTestIsRecorded() {
    RUN.add("whole");
  }

  @AfterAll
  static void onlyTheExceptionsHaveRunByDefault() {
    assertThat(RUN)
        .containsExactlyInAnyOrderElementsOf(
            Boolean.getBoolean("hookline.thorough")
                ? List.of("first", "second", "third", "whole")
                : List.of("second"));
  }
}
