package dev.hookline.reports.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.panels.ResultRow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListItemFactoryTest {

  @ParameterizedTest
  @CsvSource({"blue, true, blue", "'', true, production", "'', false, an unnamed environment"})
  void aDeploymentAlwaysSaysWhereItWent(String environment, boolean isProduction, String expected) {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("environment", environment).put("is_production", isProduction);

    assertThat(ListItemFactory.environment(new ResultRow(row))).isEqualTo(expected);
  }
}
