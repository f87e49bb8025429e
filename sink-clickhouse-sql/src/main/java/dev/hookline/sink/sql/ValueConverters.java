package dev.hookline.sink.sql;

import static org.apache.flink.table.types.logical.utils.LogicalTypeChecks.getScale;

import com.google.common.net.InetAddresses;
import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import dev.hookline.sink.clickhouse.internal.row.ParsedType;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.RowData.FieldGetter;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.data.binary.BinaryStringData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;

/**
 * Converts Flink's internal values to the values of {@code RowWriter.value}. The sink validates
 * their ranges.
 *
 * @param serverZone the zone of a DateTime column that names none
 */
record ValueConverters(ZoneId serverZone) {
  private static final String INTEGER = "U?Int\\d+";
  private static final String DATE_TIME = "DateTime|DateTime64";

  /**
   * Returns a getter that reports a null even in a NOT NULL field, where Flink's own getter would
   * read a zero.
   */
  static FieldGetter getter(RowType type, int index) {
    return RowData.createFieldGetter(type.getTypeAt(index).copy(true), index);
  }

  /**
   * Returns the converter for values that are not null.
   *
   * @throws IllegalArgumentException if the ClickHouse type cannot hold Flink's type
   */
  UnaryOperator<Object> of(LogicalType from, String clickHouseType) {
    ParsedType to = ParsedType.parse(CodecResolver.valueType(clickHouseType));
    if (to.name().equals("Nullable")) {
      return of(from, to.arguments().get(0));
    }
    return switch (from.getTypeRoot()) {
      case BOOLEAN ->
          to.name().equals("Bool")
              ? value -> value
              : into(to, INTEGER, value -> (Boolean) value ? 1 : 0);
      case TINYINT, SMALLINT, INTEGER, BIGINT -> into(to, INTEGER + "|Decimal", value -> value);
      case FLOAT, DOUBLE -> into(to, "Float32|Float64", value -> value);
      case DECIMAL -> decimal(getScale(from), to);
      case CHAR, VARCHAR -> text(to);
      case BINARY, VARBINARY -> into(to, "String|FixedString", value -> value);
      case DATE -> into(to, "Date|Date32", value -> LocalDate.ofEpochDay((Integer) value));
      case TIME_WITHOUT_TIME_ZONE ->
          into(to, "Time|Time64", value -> LocalTime.ofNanoOfDay((Integer) value * 1_000_000L));
      case TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
          into(to, DATE_TIME, value -> ((TimestampData) value).toInstant());
      case TIMESTAMP_WITHOUT_TIME_ZONE -> localTimestamp(to);
      case ARRAY -> {
        require(to.name().equals("Array"));
        yield elements(from.getChildren().get(0), to.arguments().get(0))::apply;
      }
      case MAP -> map(from.getChildren(), to);
      case ROW -> tuple((RowType) from, to);
      default -> throw new IllegalArgumentException(from + " is not supported");
    };
  }

  private static UnaryOperator<Object> decimal(int scale, ParsedType to) {
    if (scale == 0 && to.name().matches(INTEGER)) {
      return value -> ((DecimalData) value).toBigDecimal().toBigIntegerExact();
    }
    require(to.name().equals("Decimal") && scale <= Integer.parseInt(to.arguments().get(1)));
    return value -> ((DecimalData) value).toBigDecimal();
  }

  private static UnaryOperator<Object> text(ParsedType to) {
    return switch (to.name()) {
      case "String" -> value -> textOrBytes((StringData) value);
      case "UUID" -> value -> uuid(value.toString());
      // Unlike Java's own parser, Guava's never does a DNS lookup.
      case "IPv4", "IPv6" -> value -> InetAddresses.forString(value.toString());
      default -> into(to, "FixedString|Enum8|Enum16|JSON", Object::toString);
    };
  }

  /**
   * Returns a String or bytes, whichever the value already holds, because Flink's conversion
   * between them is slow.
   */
  private static Object textOrBytes(StringData value) {
    boolean isText = value instanceof BinaryStringData lazy && lazy.getBinarySection() == null;
    return isText ? value.toString() : value.toBytes();
  }

  /**
   * Parses a UUID strictly. {@code UUID.fromString} also accepts groups that are too short or too
   * long, and silently changes their digits.
   */
  private static UUID uuid(String text) {
    UUID uuid = UUID.fromString(text);
    if (!uuid.toString().equalsIgnoreCase(text)) {
      throw new IllegalArgumentException("a UUID has groups of 8, 4, 4, 4 and 12 digits");
    }
    return uuid;
  }

  /**
   * Interprets a TIMESTAMP, which has no time zone, in the column's zone, so that ClickHouse
   * displays the same local time as Flink.
   */
  private UnaryOperator<Object> localTimestamp(ParsedType to) {
    require(to.name().matches(DATE_TIME));
    ZoneId zone =
        to.arguments().stream()
            .filter(argument -> argument.startsWith("'"))
            .map(quoted -> ZoneId.of(quoted.replace("'", "")))
            .findFirst()
            .orElse(serverZone);
    return value -> {
      LocalDateTime time = ((TimestampData) value).toLocalDateTime();
      ZonedDateTime zoned = time.atZone(zone);
      if (!zoned.toLocalDateTime().equals(time)) {
        throw new IllegalArgumentException(
            "%s does not exist in %s, whose clocks skip it: give the column the zone 'UTC', or use TIMESTAMP_LTZ"
                .formatted(time, zone));
      }
      return zoned;
    };
  }

  private Function<Object, List<Object>> elements(LogicalType from, String to) {
    ArrayData.ElementGetter getter = ArrayData.createElementGetter(from.copy(true));
    UnaryOperator<Object> converter = of(from, to);
    return value -> {
      ArrayData array = (ArrayData) value;
      List<Object> elements = new ArrayList<>(array.size());
      for (int i = 0; i < array.size(); i++) {
        Object element = getter.getElementOrNull(array, i);
        elements.add(element == null ? null : converter.apply(element));
      }
      return elements;
    };
  }

  private UnaryOperator<Object> map(List<LogicalType> from, ParsedType to) {
    require(to.name().equals("Map"));
    Function<Object, List<Object>> keysOf = elements(from.get(0), to.arguments().get(0));
    Function<Object, List<Object>> valuesOf = elements(from.get(1), to.arguments().get(1));
    return value -> {
      Iterator<Object> values = valuesOf.apply(((MapData) value).valueArray()).iterator();
      Map<Object, Object> map = new LinkedHashMap<>();
      keysOf.apply(((MapData) value).keyArray()).forEach(key -> map.put(key, values.next()));
      return map;
    };
  }

  /** Matches the elements of a named tuple by name, and the others by position. */
  private UnaryOperator<Object> tuple(RowType from, ParsedType to) {
    require(to.name().equals("Tuple") && to.arguments().size() == from.getFieldCount());
    List<Function<RowData, Object>> elements = new ArrayList<>();
    for (String argument : to.arguments()) {
      ParsedType.Element element = ParsedType.element(argument);
      int index =
          element.name().isEmpty()
              ? elements.size()
              : from.getFieldIndex(element.name().replace("`", ""));
      require(index >= 0);
      FieldGetter getter = getter(from, index);
      UnaryOperator<Object> converter = of(from.getTypeAt(index), element.type());
      elements.add(row -> row.isNullAt(index) ? null : converter.apply(getter.getFieldOrNull(row)));
    }
    return value -> elements.stream().map(element -> element.apply((RowData) value)).toList();
  }

  private static UnaryOperator<Object> into(
      ParsedType to, String namePattern, UnaryOperator<Object> converter) {
    require(to.name().matches(namePattern));
    return converter;
  }

  private static void require(boolean matches) {
    if (!matches) {
      throw new IllegalArgumentException("the types do not match");
    }
  }
}
