package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Computes a row's partition key from the table's PARTITION BY. It works on the encoded row, so it
 * sees the same values as the server. Rows of different partitions must never get equal keys.
 *
 * @param schema the columns that the sink writes
 * @param stored the table's columns, by name
 */
public record PartitionExpression(TableSchema schema, Map<String, StoredColumn> stored) {
  /**
   * The functions that work for any year. The others return a Date or DateTime, which overflows
   * outside 1970 to 2105, so there each distinct value gets its own key.
   */
  private static final Set<String> WITHOUT_OVERFLOW = Set.of("toYear", "toYYYYMM", "toYYYYMMDD");

  private static final long DAY_SECONDS = 86_400;

  /** Computes the partition key of the row that an encoder has just encoded. */
  public interface Key {
    /** Returns a value with equals and hashCode. */
    Object of(RowEncoder<?> row);
  }

  /** A column of the table. The default and the time zone are empty if it has none. */
  public record StoredColumn(String type, String defaultExpression, String zone) {}

  /**
   * The index of the written column that supplies a date or time, and the time zone in which to
   * interpret it.
   */
  private record Time(int column, ZoneId zone) {}

  /**
   * Compiles an expression in the server's notation.
   *
   * @throws IllegalArgumentException if the expression is not supported
   * @throws java.time.DateTimeException if Java does not know the time zone
   */
  public Key compile(String expression) {
    // No PARTITION BY, or a constant default.
    if (expression.matches("\\d*")) {
      return row -> "";
    }
    int index = indexOf(expression);
    if (index >= 0) {
      return row -> row.column(index);
    }
    StoredColumn column = stored.get(unquoted(expression));
    if (column != null) {
      return compile(
          column.type().equals("Date") ? "toDate(" + expression + ")" : column.defaultExpression());
    }
    ParsedType call = ParsedType.parse(expression);
    if (call.name().isEmpty()) {
      List<Key> parts = call.arguments().stream().map(this::compile).toList();
      return row -> parts.stream().map(part -> part.of(row)).toList();
    }
    Function<ZonedDateTime, Object> period = period(call.name());
    Time time = argument(call);
    ToLongFunction<ByteBuffer> seconds = epochSeconds(time.column());
    boolean overflows =
        !WITHOUT_OVERFLOW.contains(call.name()) || indexOf(call.arguments().get(0)) < 0;
    return row -> {
      ByteBuffer value = row.column(time.column());
      long second = seconds.applyAsLong(value);
      ZonedDateTime local = Instant.ofEpochSecond(second).atZone(time.zone());
      boolean inRange = second >= 0 && local.getYear() >= 1970 && local.getYear() <= 2105;
      return overflows && !inRange ? value : period.apply(local);
    };
  }

  private static Function<ZonedDateTime, Object> period(String function) {
    return switch (function) {
      // The server counts the hours since midnight, even if the clocks shift by half an hour.
      case "toStartOfHour" ->
          time ->
              List.of(
                  time.toLocalDate(),
                  ChronoUnit.HOURS.between(time.truncatedTo(ChronoUnit.DAYS), time));
      case "toDate", "toYYYYMMDD", "toStartOfDay" -> ZonedDateTime::toLocalDate;
      case "toMonday" -> time -> time.toLocalDate().with(DayOfWeek.MONDAY);
      case "toStartOfWeek" -> time -> time.toLocalDate().plusDays(1).with(DayOfWeek.MONDAY);
      case "toYYYYMM", "toStartOfMonth" -> YearMonth::from;
      case "toStartOfQuarter" -> time -> time.toLocalDate().with(IsoFields.DAY_OF_QUARTER, 1);
      case "toYear", "toStartOfYear" -> ZonedDateTime::getYear;
      default -> throw unsupported(function);
    };
  }

  /**
   * Resolves a function's date or time argument. A DateTime may be followed by the name of a time
   * zone.
   */
  private Time argument(ParsedType call) {
    if (call.arguments().size() == 2
        && readsDateTime(call)
        && call.arguments().get(1).startsWith("'")) {
      return new Time(
          indexOf(call.arguments().get(0)), ZoneId.of(call.arguments().get(1).replace("'", "")));
    }
    if (call.arguments().size() != 1) {
      throw unsupported(call.name() + " with " + call.arguments());
    }
    return time(call.arguments().get(0));
  }

  private boolean readsDateTime(ParsedType call) {
    int column = indexOf(call.arguments().get(0));
    return column >= 0 && type(column).startsWith("DateTime");
  }

  private Time time(String expression) {
    StoredColumn column = stored.get(unquoted(expression));
    if (column == null) {
      ParsedType call = ParsedType.parse(expression);
      if (call.name().equals("toDate")
          || (call.name().equals("toDateTime") && readsDateTime(call))) {
        return argument(call);
      }
    } else if (indexOf(expression) >= 0) {
      return new Time(indexOf(expression), zone(column));
    } else if (column.type().equals("Date")) {
      return time(column.defaultExpression());
    } else if (column.type().startsWith("DateTime")) {
      int source = indexOf(column.defaultExpression().replaceFirst("^toDateTime\\((.*)\\)$", "$1"));
      if (source >= 0 && type(source).startsWith("DateTime")) {
        return new Time(source, zone(column));
      }
    }
    throw unsupported(expression);
  }

  private ToLongFunction<ByteBuffer> epochSeconds(int column) {
    // Decode with the type that the sink writes, because the table may store a wider one.
    String written = CodecResolver.valueType(schema.columns().get(column).type());
    String type = type(column).startsWith("Date") ? written : type(column);
    ParsedType parsed = ParsedType.parse(type);
    return switch (parsed.name()) {
      case "Date" -> bytes -> Short.toUnsignedLong(bytes.getShort(0)) * DAY_SECONDS;
      case "Date32" -> bytes -> bytes.getInt(0) * DAY_SECONDS;
      case "DateTime" -> bytes -> Integer.toUnsignedLong(bytes.getInt(0));
      case "DateTime64" -> {
        long ticks = (long) Math.pow(10, Integer.parseInt(parsed.arguments().get(0)));
        yield bytes -> Math.floorDiv(bytes.getLong(0), ticks);
      }
      default -> throw unsupported("a time of type " + type);
    };
  }

  private static ZoneId zone(StoredColumn column) {
    return column.zone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(column.zone());
  }

  /** Returns the type that the table has for the written column with this index. */
  private String type(int column) {
    return stored.get(schema.columns().get(column).name()).type();
  }

  private int indexOf(String column) {
    return schema.columns().stream().map(Column::name).toList().indexOf(unquoted(column));
  }

  private static String unquoted(String column) {
    return column.replace("`", "");
  }

  private static IllegalArgumentException unsupported(String what) {
    return new IllegalArgumentException(what + " is not supported");
  }
}
