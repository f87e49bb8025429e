package dev.hookline.sink.clickhouse;

/**
 * A value of the stream that cannot be stored in the table, as emitted to the side output for
 * invalid rows.
 *
 * @param column the name of the column with the invalid value; empty if the whole row is too large
 * @param reason a message of a few hundred characters with the column, its type, the value and the
 *     error
 * @param <T> the stream's type
 */
public record InvalidRow<T>(T value, String column, String reason) {}
