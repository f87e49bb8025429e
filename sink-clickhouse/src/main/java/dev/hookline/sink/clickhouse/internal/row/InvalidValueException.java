package dev.hookline.sink.clickhouse.internal.row;

/**
 * Thrown for a value that is invalid for its column's type. The message gives only the reason,
 * because the row encoder catches this exception and adds the column, the value and the row.
 */
final class InvalidValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  InvalidValueException(String reason) {
    super(reason, null, false, false);
  }

  static InvalidValueException wrongType(String accepted, Object value) {
    return new InvalidValueException(
        value == null
            ? "only Nullable columns hold null"
            : "it accepts " + accepted + ", not " + value.getClass().getSimpleName());
  }
}
