package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import java.math.BigDecimal;
import java.math.MathContext;

/** How a tile or a metric's column writes its values. Durations read as they do everywhere. */
record Scale(ColumnUnit unit, String suffix) {
  static final Scale PER_WEEK = new Scale(ColumnUnit.NUMBER, " a week");

  Cell cell(JsonNode value) {
    return value.isNumber() ? new Cell(value, amount(value) + suffix) : Cell.none();
  }

  /** Writes a value without the suffix. */
  String amount(JsonNode value) {
    return switch (unit) {
      case SECONDS, WORKING_SECONDS -> Cell.number(value.asDouble(), unit);
      case SHARE -> decimal(100 * value.asDouble()) + " %";
      case NUMBER -> decimal(value.asDouble());
    };
  }

  /** A small value keeps two digits, so that it never reads 0. */
  private static String decimal(double amount) {
    BigDecimal twoDigits = BigDecimal.valueOf(amount).round(new MathContext(2));
    return amount < 0.5
        ? twoDigits.stripTrailingZeros().toPlainString()
        : Numbers.decimal(amount, amount < 10);
  }
}
