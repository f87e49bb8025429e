package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueFormatTest {

  @ParameterizedTest
  @CsvSource({"615600, SECONDS, 7 d 3 h", "1500, WORKING_SECONDS, 25 working min"})
  void aDurationHasOneFormInTablesAndTiles(int seconds, ColumnUnit unit, String text) {
    assertThat(Cell.of(IntNode.valueOf(seconds), unit).text()).isEqualTo(text);
    assertThat(new ValueFormat(unit, "").cell(IntNode.valueOf(seconds)).text()).isEqualTo(text);
  }
}
