package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.schema.View;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewCallsTest {
  private static final List<View> VIEWS =
      List.of(
          View.of(
              "v_sales.sql",
              "CREATE VIEW ${database}.v_sales AS\nSELECT {org:String}, {from:Nullable(Date)}"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM v_sales(org = 'a', form = today())",
        "SELECT * FROM hookline.`v_sales` ( `form`=1, org = 'a')",
        "SELECT * FROM v_sales(org = ')', /* from */ \"form\" = 1)",
        "SELECT * FROM v_sales(org = if(a = 1, 'b', 'c'), -- it's\n form == 1)",
        "SELECT * FROM v_sales(org = 'a') UNION ALL SELECT * FROM v_sales(FROM = 1, org = 'b')",
        "SELECT * FROM v_sales(org = (SELECT 1 FROM v_sales(form = 1)))"
      })
  void unknownParameterIsRefused(String statement) {
    assertThatThrownBy(() -> ViewCalls.requireKnownParameters(statement, () -> VIEWS))
        .hasMessageMatching("v_sales has no parameter '(form|FROM)'; it takes from, org");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM v_sales(org = 'a', `from` = today()) WHERE (x, y = 1)",
        "SELECT * FROM v_sales(org = if(a = 1, b = 2, [1, c = 3][1]))",
        "SELECT 'it\\'s v_sales(form = 1)' -- v_sales(form = 1)",
        "SELECT * FROM other(form = 1), v_sales(org = 'a, b = 1'"
      })
  void otherComparisonsAreLeftAlone(String statement) {
    assertThatCode(() -> ViewCalls.requireKnownParameters(statement, () -> VIEWS))
        .doesNotThrowAnyException();
  }
}
