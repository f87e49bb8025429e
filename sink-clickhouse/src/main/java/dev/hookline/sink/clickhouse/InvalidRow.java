package dev.hookline.sink.clickhouse;

/**
 * A value of the stream that cannot be stored in the table.
 *
 * @param column the column with the invalid value; empty if the whole row is too large
 * @param reason names column, type, value and error, in a few hundred characters
 * @param <T> the stream's type
 */
public record InvalidRow<T>(T value, String column, String reason) {}
