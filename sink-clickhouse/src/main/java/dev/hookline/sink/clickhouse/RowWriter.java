package dev.hookline.sink.clickhouse;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Receives the values of one row from a {@link RowMapper}, in the order of the {@link TableSchema}.
 *
 * <p>Each method that takes a column name returns this writer. It throws {@link
 * InvalidRowException} if the value is invalid for the column, and {@link IllegalStateException} if
 * the column is not the next one in the schema. Only Nullable columns accept {@code null}.
 */
public interface RowWriter {

  /** Sets a String, FixedString, JSON or Enum column. An Enum value is given by its name. */
  RowWriter string(String column, String value);

  /**
   * Sets an integer column of any width, or a Decimal column. For a BigInteger, use {@link #value}.
   */
  RowWriter integer(String column, long value);

  /**
   * Sets a Decimal column. The value is never rounded, so it is invalid if it has more digits than
   * the column.
   */
  RowWriter decimal(String column, BigDecimal value);

  /** Sets a Float64 column, or a Float32 column with rounding. */
  RowWriter float64(String column, double value);

  /** Sets a Float32 or Float64 column. */
  RowWriter float32(String column, float value);

  /** Sets a Bool column. */
  RowWriter bool(String column, boolean value);

  /** Sets a UUID column. */
  RowWriter uuid(String column, UUID value);

  /**
   * Sets an IPv4 or IPv6 column. An IPv6 column stores an IPv4 address as {@code ::ffff:a.b.c.d}.
   */
  RowWriter address(String column, InetAddress value);

  /** Sets a DateTime or DateTime64 column, and truncates digits beyond its precision. */
  RowWriter timestamp(String column, Instant value);

  /** Sets a DateTime or DateTime64 column from milliseconds since the epoch. */
  RowWriter timestampMillis(String column, long epochMillis);

  /** Sets a Date or Date32 column. */
  RowWriter date(String column, LocalDate value);

  /** Sets a Map column. */
  RowWriter map(String column, Map<?, ?> value);

  /** Sets an Array column, or a Nested column from one list for each nested row. */
  RowWriter array(String column, Collection<?> value);

  /** Sets a Tuple column from a list with one value for each element. */
  RowWriter tuple(String column, List<?> value);

  /**
   * Sets a column of any type. Besides null and the Java types of the other methods, it accepts
   * BigInteger for integers, byte[] for String and FixedString, OffsetDateTime and ZonedDateTime
   * for DateTime and DateTime64, LocalTime for Time and Time64, and a Java enum for String and
   * Enum. The same types are accepted inside collections and maps.
   */
  RowWriter value(String column, Object value);

  /**
   * Sets all columns at once from an encoded row. The bytes are not validated again, so they must
   * come from {@link RowValidator#encode} with the same schema. Do not keep them in Flink state,
   * because the schema may have changed when the state is restored.
   *
   * <p>The sink cannot read columns from such a row, so a partitioned table needs {@link
   * ClickHouseSinkBuilder#partitionedBy}, and a table with several shards needs {@code rand()} as
   * its sharding key.
   *
   * @throws IllegalStateException if a column has already been set
   */
  default void encodedRow(byte[] row) {
    throw new UnsupportedOperationException("only the sink's own writer accepts encoded rows");
  }
}
