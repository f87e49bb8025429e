package dev.hookline.sink.sql;

import com.google.common.net.InetAddresses;
import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import dev.hookline.sink.clickhouse.internal.row.ParsedType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The default values of ClickHouse's types, as values of {@code RowWriter.value}. */
final class TypeDefaults {
  private TypeDefaults() {}

  /** Returns the default of a type that the sink supports; null if the type is Nullable. */
  static @Nullable Object of(String clickHouseType) {
    ParsedType type = ParsedType.parse(CodecResolver.valueType(clickHouseType));
    return switch (type.name()) {
      case "Nullable" -> null;
      case "Bool" -> false;
      case "Float32", "Float64" -> 0.0;
      case "String", "FixedString" -> "";
      case "JSON" -> "{}";
      case "Enum8", "Enum16" -> enumName(type.arguments().get(0));
      case "UUID" -> new UUID(0, 0);
      case "IPv4" -> InetAddresses.forString("0.0.0.0");
      case "IPv6" -> InetAddresses.forString("::");
      case "Date", "Date32" -> LocalDate.EPOCH;
      case "DateTime", "DateTime64" -> Instant.EPOCH;
      case "Time", "Time64" -> LocalTime.MIDNIGHT;
      case "Array", "Nested" -> List.of();
      case "Map" -> Map.of();
      case "Tuple" ->
          type.arguments().stream().map(element -> of(ParsedType.element(element).type())).toList();
      default -> 0L; // an integer or a Decimal
    };
  }

  /** Returns the name in {@code 'name' = number}. */
  private static String enumName(String value) {
    return value.substring(1, value.lastIndexOf('\'')).replaceAll("\\\\(.)", "$1");
  }
}
