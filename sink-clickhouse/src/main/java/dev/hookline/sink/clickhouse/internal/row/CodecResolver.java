package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.sink.clickhouse.TableSchema;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the codec of a ClickHouse type. */
public final class CodecResolver {
  private static final String SUPPORTED =
      "Int8 to Int256, UInt8 to UInt256, Float32, Float64, Decimal(p, s), Bool, String,"
          + " FixedString(n), Date, Date32, DateTime, DateTime64(p, 'zone'), Enum8('a' = 1, …),"
          + " Enum16(…), UUID, IPv4, IPv6, JSON, LowCardinality(T), Nullable(T), Array(T),"
          + " Map(K, V), Tuple(…), Nested(…), Time, Time64(p), SimpleAggregateFunction(f, T)";
  private static final Pattern INTEGER = Pattern.compile("(U?)Int(8|16|32|64|128|256)");
  private static final Pattern SIZED_DECIMAL = Pattern.compile("Decimal(32|64|128|256)");
  private static final Map<String, Integer> DIGITS =
      Map.of("32", 9, "64", 18, "128", 38, "256", 76);
  private static final Pattern ENUM_VALUE =
      Pattern.compile("'((?:[^'\\\\]|\\\\.)*)' = (-?\\d{1,9})");
  private static final Set<String> ENUMS = Set.of("Enum8", "Enum16");
  private static final int MAX_FIXED_STRING = 0xFF_FFFF;

  private CodecResolver() {}

  /**
   * Validates a type, and formats it as the server prints it.
   *
   * @throws IllegalArgumentException if the type is malformed or not supported
   */
  public static String canonical(String type) {
    String canonical = normalized(type);
    codec(canonical, new RowBuffer());
    return canonical;
  }

  /**
   * Strips LowCardinality and SimpleAggregateFunction from a type, because they do not change its
   * RowBinary format.
   */
  public static String valueType(String type) {
    if (!type.contains("LowCardinality(") && !type.contains("SimpleAggregateFunction(")) {
      return type;
    }
    ParsedType parsed = ParsedType.parse(type);
    return switch (parsed.name()) {
      case "LowCardinality" -> parsed.arguments().get(0);
      case "SimpleAggregateFunction" -> valueType(parsed.arguments().get(1));
      case "Array", "Map" ->
          parsed.arguments().stream()
              .map(CodecResolver::valueType)
              .collect(Collectors.joining(", ", parsed.name() + "(", ")"));
      default -> type;
    };
  }

  /** Whether a column has the type JSON or contains it. */
  public static boolean containsJson(TableSchema schema) {
    return schema.columns().stream().anyMatch(column -> containsJson(column.type()));
  }

  private static boolean containsJson(String type) {
    ParsedType parsed = ParsedType.parse(type);
    return switch (parsed.name()) {
      case "JSON" -> true;
      case "SimpleAggregateFunction" -> containsJson(parsed.arguments().get(1));
      case "Nullable", "Array", "Map" ->
          parsed.arguments().stream().anyMatch(CodecResolver::containsJson);
      case "Tuple", "Nested" ->
          parsed.arguments().stream()
              .anyMatch(argument -> containsJson(ParsedType.element(argument).type()));
      default -> false;
    };
  }

  /** Formats a type as the server prints it, without checking that it is supported. */
  static String normalized(String type) {
    ParsedType parsed = ParsedType.parse(type);
    Matcher sized = SIZED_DECIMAL.matcher(parsed.name());
    if (sized.matches() && parsed.arguments().size() == 1) {
      return "Decimal(%d, %s)".formatted(DIGITS.get(sized.group(1)), parsed.arguments().get(0));
    }
    if (parsed.name().equals("Decimal") && parsed.arguments().size() == 1) {
      return "Decimal(%s, 0)".formatted(parsed.arguments().get(0));
    }
    if (parsed.name().equals("JSON")) {
      return TypedPaths.canonical(parsed);
    }
    if (ENUMS.contains(parsed.name())) {
      return sortedEnum(parsed);
    }
    return parsed.canonical();
  }

  /** Sorts an enum's values by their numbers, as the server does. */
  private static String sortedEnum(ParsedType parsed) {
    List<String> values = ParsedType.parse(parsed.canonical()).arguments();
    if (!values.stream().allMatch(value -> ENUM_VALUE.matcher(value).matches())) {
      return parsed.canonical();
    }
    return values.stream()
        .sorted(Comparator.comparingLong(CodecResolver::enumNumber))
        .collect(Collectors.joining(", ", parsed.name() + "(", ")"));
  }

  private static long enumNumber(String value) {
    return Long.parseLong(value.substring(value.lastIndexOf(' ') + 1));
  }

  /** Returns the codec of a type, for a serializer that writes to {@code row}. */
  static ValueCodec codec(String type, RowBuffer row) {
    ParsedType parsed = ParsedType.parse(type);
    return switch (parsed.name()) {
      case "Nullable" -> nullable(parsed, row);
      // LowCardinality changes the storage, not the format.
      case "LowCardinality" -> lowCardinality(parsed, row);
      case "SimpleAggregateFunction" -> codec(argument(parsed, 1, 2), row);
      case "Array" -> new CompositeCodecs.ArrayCodec(codec(argument(parsed, 0, 1), row), row);
      case "Map" -> map(parsed, row);
      case "Tuple" -> tuple(parsed, row);
      // Nested is an array of tuples. With flatten_nested = 1, the table has a separate array
      // column for each element instead.
      case "Nested" -> new CompositeCodecs.ArrayCodec(tuple(parsed, row), row);
      default ->
          parsed.arguments().isEmpty() ? withoutArguments(parsed, row) : withArguments(parsed, row);
    };
  }

  private static ValueCodec nullable(ParsedType parsed, RowBuffer row) {
    String inner = argument(parsed, 0, 1);
    rejectNested(parsed, inner, List.of("Nullable", "Array", "Map", "Nested", "LowCardinality"));
    return new CompositeCodecs.NullableCodec(codec(inner, row));
  }

  private static ValueCodec lowCardinality(ParsedType parsed, RowBuffer row) {
    String inner = argument(parsed, 0, 1);
    ParsedType innerType = ParsedType.parse(inner);
    String bare =
        innerType.name().equals("Nullable") && innerType.arguments().size() == 1
            ? innerType.arguments().get(0)
            : inner;
    rejectNested(
        parsed,
        bare,
        List.of(
            "LowCardinality",
            "Array",
            "Map",
            "Tuple",
            "Nested",
            "Enum8",
            "Enum16",
            "Decimal",
            "DateTime64",
            "JSON"));
    return codec(inner, row);
  }

  private static ValueCodec map(ParsedType parsed, RowBuffer row) {
    String key = argument(parsed, 0, 2);
    rejectNested(parsed, key, List.of("Nullable"));
    return new CompositeCodecs.MapCodec(codec(key, row), codec(argument(parsed, 1, 2), row), row);
  }

  private static ValueCodec tuple(ParsedType parsed, RowBuffer row) {
    if (parsed.arguments().isEmpty()) {
      throw new IllegalArgumentException("type " + parsed.name() + " needs at least one element");
    }
    return new CompositeCodecs.TupleCodec(
        parsed.arguments().stream()
            .map(argument -> codec(ParsedType.element(argument).type(), row))
            .toList());
  }

  private static void rejectNested(ParsedType outer, String inner, List<String> names) {
    if (names.contains(ParsedType.parse(inner).name())) {
      throw invalid(outer, "ClickHouse has no " + outer.name() + " of " + inner);
    }
  }

  private static ValueCodec withoutArguments(ParsedType parsed, RowBuffer row) {
    Matcher integer = INTEGER.matcher(parsed.name());
    if (integer.matches()) {
      int bits = Integer.parseInt(integer.group(2));
      boolean signed = integer.group(1).isEmpty();
      return bits > 64
          ? new NumberCodecs.WideIntegerCodec(bits, signed)
          : new IntegerCodec(row, bits, signed);
    }
    return switch (parsed.name()) {
      case "String" -> new TextCodecs.StringCodec(row);
      case "Float32" -> new NumberCodecs.Float32Codec();
      case "Float64" -> new NumberCodecs.Float64Codec();
      case "Bool" -> new ScalarCodecs.BoolCodec();
      case "UUID" -> new ScalarCodecs.UuidCodec();
      case "Date" -> new TimeCodecs.DateCodec();
      case "Date32" -> new TimeCodecs.Date32Codec();
      case "DateTime" -> new TimeCodecs.DateTimeCodec();
      case "Time" -> new TimeCodecs.TimeCodec(row, Integer.BYTES, 0);
      case "IPv4" -> new AddressCodecs.Ipv4Codec();
      case "IPv6" -> new AddressCodecs.Ipv6Codec();
      case "JSON" -> new TextCodecs.JsonCodec(new TypedPaths(parsed));
      default -> throw unsupported(parsed);
    };
  }

  private static ValueCodec withArguments(ParsedType parsed, RowBuffer row) {
    return switch (parsed.name()) {
      case "FixedString" -> fixedString(parsed);
      case "Decimal" -> decimal(parsed);
      case "DateTime" -> dateTime(parsed);
      case "DateTime64" -> dateTime64(parsed, row);
      case "Time64" ->
          new TimeCodecs.TimeCodec(
              row, Long.BYTES, number(parsed, argument(parsed, 0, 1), 0, 9, "a precision"));
      case "Enum8" -> enumeration(parsed, false);
      case "Enum16" -> enumeration(parsed, true);
      case "JSON" -> new TextCodecs.JsonCodec(new TypedPaths(parsed));
      default -> throw unsupported(parsed);
    };
  }

  private static ValueCodec fixedString(ParsedType parsed) {
    int length = number(parsed, argument(parsed, 0, 1), 1, MAX_FIXED_STRING, "a number of bytes");
    return new TextCodecs.FixedStringCodec(length);
  }

  private static ValueCodec decimal(ParsedType parsed) {
    int precision = number(parsed, argument(parsed, 0, 2), 1, 76, "a precision");
    int scale = number(parsed, argument(parsed, 1, 2), 0, precision, "a scale");
    return new NumberCodecs.DecimalCodec(precision, scale);
  }

  private static ValueCodec dateTime(ParsedType parsed) {
    validateZone(parsed, argument(parsed, 0, 1));
    return new TimeCodecs.DateTimeCodec();
  }

  private static ValueCodec dateTime64(ParsedType parsed, RowBuffer row) {
    List<String> arguments = parsed.arguments();
    if (arguments.size() > 2) {
      throw invalid(parsed, "DateTime64 takes a precision and a time zone");
    }
    int precision = number(parsed, arguments.get(0), 0, 9, "a precision");
    if (arguments.size() == 2) {
      validateZone(parsed, arguments.get(1));
    }
    return new DateTime64Codec(row, precision);
  }

  /** Checks a time zone, because the server would reject an unknown one. */
  private static void validateZone(ParsedType parsed, String quoted) {
    try {
      if (quoted.length() > 2 && quoted.startsWith("'") && quoted.endsWith("'")) {
        ZoneId.of(quoted.substring(1, quoted.length() - 1));
        return;
      }
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "type " + parsed.canonical() + ": " + quoted + " is not a time zone", e);
    }
    throw invalid(parsed, "quote its time zone, such as 'UTC'");
  }

  private static ValueCodec enumeration(ParsedType parsed, boolean wide) {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    for (String argument : ParsedType.parse(parsed.canonical()).arguments()) {
      Matcher value = ENUM_VALUE.matcher(argument);
      if (!value.matches()) {
        throw invalid(parsed, "write each value as 'name' = number");
      }
      int number = Integer.parseInt(value.group(2));
      if (number != (wide ? (short) number : (byte) number)) {
        throw invalid(parsed, number + " does not fit " + parsed.name());
      }
      numbers.put(value.group(1).replaceAll("\\\\(.)", "$1"), number);
    }
    return new ScalarCodecs.EnumCodec(numbers, wide);
  }

  private static int number(
      ParsedType parsed, String argument, int min, int max, String description) {
    if (argument.matches("[0-9]{1,9}")) {
      int number = Integer.parseInt(argument);
      if (number >= min && number <= max) {
        return number;
      }
    }
    throw invalid(
        parsed, "%s needs %s of %d to %d".formatted(parsed.name(), description, min, max));
  }

  private static String argument(ParsedType parsed, int index, int count) {
    if (parsed.arguments().size() != count) {
      throw invalid(parsed, parsed.name() + " takes " + count + " argument(s)");
    }
    return parsed.arguments().get(index);
  }

  private static IllegalArgumentException invalid(ParsedType parsed, String problem) {
    return new IllegalArgumentException("type " + parsed.canonical() + ": " + problem);
  }

  private static IllegalArgumentException unsupported(ParsedType parsed) {
    return new IllegalArgumentException(
        "type " + parsed.canonical() + " is not supported; supported types: " + SUPPORTED);
  }
}
