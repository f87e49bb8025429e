package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import java.math.BigDecimal;
import java.math.MathContext;

/** Formats the values of a metric with their unit and an optional suffix, such as " a week". */
record ValueFormat(ColumnUnit unit, String suffix) {
  static final ValueFormat PER_WEEK = new ValueFormat(ColumnUnit.NUMBER, " a week");

  Cell cell(JsonNode value) {
    return value.isNumber() ? new Cell(value, amount(value) + suffix) : Cell.none();
  }

  /** Formats a value without the suffix. */
  String amount(JsonNode value) {
    return switch (unit) {
      case SECONDS, WORKING_SECONDS -> Cell.number(value.asDouble(), unit);
      case SHARE -> decimal(100 * value.asDouble()) + " %";
      case NUMBER -> decimal(value.asDouble());
    };
  }

  /**
   * Formats a number. A value below 0.5 keeps two significant digits, so it is never shown as 0.
   */
  private static String decimal(double amount) {
    BigDecimal twoDigits = BigDecimal.valueOf(amount).round(new MathContext(2));
    return amount < 0.5
        ? twoDigits.stripTrailingZeros().toPlainString()
        : Numbers.decimal(amount, amount < 10);
  }
}
