package dev.hookline.tables.typed;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Pattern;

/** What a JSON value says about the type of its column in a draft. */
enum ValueKind {
  /** An object or an array, whose members are fields of their own. */
  CONTAINER,
  TEXT,
  BOOL,
  TIME,
  DATE,
  /** A number that is a time since 1970, by its size and its key. */
  EPOCH,
  /** A string of digits: an amount, or a postcode. */
  DIGITS,
  DECIMAL,
  /** A number that the decimal would round. */
  FLOAT;

  private static final int SCALE = 9;

  /** A sum of larger decimals could overflow. */
  private static final double MAX_NUMBER = 1e20;

  /** The size alone does not tell a time from an amount, whose other values would become NULL. */
  private static final Pattern TIME_KEY =
      Pattern.compile(
          "^(?!amount_)(.*_)?(at|on|ts|time|timestamp|date|created|updated|modified|expires|start|end|since|until|due|anchor|attempt)(_(ms|utc|gmt))?$|^(date|time)_");

  /** Takes the key in snake_case. */
  static ValueKind of(String key, JsonNode value) {
    String text = value.asText();
    if (value.isContainerNode()) {
      return CONTAINER;
    } else if (value.isBoolean()) {
      return BOOL;
    } else if (key.matches("(.*_)?(ids?|sku)|api_version")
        || Math.abs(value.asDouble()) >= MAX_NUMBER) {
      return TEXT;
    } else if (text.matches("[1-4]\\d{9}(\\d{3}){0,3}(\\.\\d+)?") && TIME_KEY.matcher(key).find()) {
      return EPOCH;
    } else if (text.matches("(19|20)\\d\\d-\\d\\d-\\d\\d")) {
      return DATE;
    } else if (value.isNumber() || text.matches("-?\\d{1,20}\\.\\d{1,20}")) {
      return new BigDecimal(text).scale() > SCALE ? FLOAT : DECIMAL;
    } else if (text.matches("-?\\d+")) {
      return DIGITS;
    }
    return text.matches("(19|20)\\d\\d-\\d\\d-\\d\\d[T ]\\d\\d:[\\d:.Z+-]+") ? TIME : TEXT;
  }

  /**
   * Returns a type that holds all these kinds. It is never an integer: a fraction outside the
   * sample would become NULL, and a sum would lack it.
   */
  static String columnType(Set<ValueKind> kinds) {
    boolean isNumeric = Set.of(DIGITS, DECIMAL, FLOAT, EPOCH).containsAll(kinds);
    if (isNumeric && kinds.contains(FLOAT)) {
      return "Float64";
    } else if (isNumeric && kinds.contains(DECIMAL)) {
      return "Decimal(38, " + SCALE + ")";
    } else if (kinds.equals(Set.of(DATE))) {
      return "Date";
    } else if (!kinds.isEmpty() && Set.of(TIME, DATE, EPOCH).containsAll(kinds)) {
      return "DateTime64(3)";
    }
    return kinds.equals(Set.of(BOOL)) ? "Bool" : "String";
  }
}
