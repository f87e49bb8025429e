package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.stream.Stream;

/** The one unit in which a tile or a column writes its values, so that they compare at a glance. */
record Scale(double size, String suffix) {
  static final Scale PER_WEEK = new Scale(1, " a week");
  static final Scale WORKING_HOURS = new Scale(3_600, " working h");

  /** Chooses the unit that suits the median of the known values. */
  static Scale of(ColumnUnit unit, Stream<JsonNode> values) {
    double[] sorted =
        values.filter(JsonNode::isNumber).mapToDouble(JsonNode::asDouble).sorted().toArray();
    double median = sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    return switch (unit) {
      case NUMBER -> new Scale(1, "");
      case SHARE -> new Scale(0.01, " %");
      case WORKING_SECONDS -> median < 3_600 ? new Scale(60, " working min") : WORKING_HOURS;
      case SECONDS -> {
        if (median < 3_600) {
          yield median < 60 ? new Scale(1, " s") : new Scale(60, " min");
        }
        yield median < 86_400 ? new Scale(3_600, " h") : new Scale(86_400, " d");
      }
    };
  }

  Cell cell(JsonNode value) {
    return value.isNumber() ? new Cell(value, amount(value) + suffix) : Cell.none();
  }

  /** Writes a value without the unit. A small value keeps two digits, so that it never reads 0. */
  String amount(JsonNode value) {
    double amount = value.asDouble() / size;
    BigDecimal twoDigits = BigDecimal.valueOf(amount).round(new MathContext(2));
    return amount < 0.5
        ? twoDigits.stripTrailingZeros().toPlainString()
        : Numbers.decimal(amount, amount < 10);
  }
}
