package dev.hookline.sink.clickhouse.internal.row;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Decides whether ClickHouse converts every value of one type to another type without a loss. */
public final class TypeWidening {

  private static final Pattern INTEGER = Pattern.compile("(U?)Int(\\d+)");

  private TypeWidening() {}

  /** Whether a column of the stored type holds all values of the written type. */
  public static boolean holds(String stored, String written) {
    ParsedType to = ParsedType.parse(CodecResolver.valueType(stored));
    ParsedType from = ParsedType.parse(CodecResolver.valueType(written));
    if (to.equals(from)) {
      return true;
    }
    String names = from.name() + " to " + to.name();
    return switch (names) {
      case "Nullable to Nullable", "Array to Array", "Map to Map" ->
          IntStream.range(0, to.arguments().size())
              .allMatch(i -> holds(to.arguments().get(i), from.arguments().get(i)));
      case "Enum8 to Enum8", "Enum8 to Enum16", "Enum16 to Enum16" ->
          to.arguments().containsAll(from.arguments());
      case "Enum8 to String",
          "Enum16 to String",
          "Float32 to Float64",
          "Date to Date32",
          "DateTime to DateTime64" ->
          true;
      // Precision 9 is not wider, because its range ends in 2262, earlier than that of the other
      // precisions.
      case "DateTime64 to DateTime64" -> number(to, 0) > number(from, 0) && number(to, 0) < 9;
      case "Decimal to Decimal" ->
          number(to, 1) >= number(from, 1)
              && number(to, 0) - number(to, 1) >= number(from, 0) - number(from, 1);
      default ->
          to.name().equals("Nullable")
              ? holds(to.arguments().get(0), written)
              : holdsInteger(INTEGER.matcher(to.name()), INTEGER.matcher(from.name()));
    };
  }

  private static boolean holdsInteger(Matcher to, Matcher from) {
    return to.matches()
        && from.matches()
        && Integer.parseInt(to.group(2)) > Integer.parseInt(from.group(2))
        && (to.group(1).isEmpty() || !from.group(1).isEmpty());
  }

  private static int number(ParsedType type, int index) {
    return Integer.parseInt(type.arguments().get(index));
  }
}
