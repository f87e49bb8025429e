package dev.hookline.sink.clickhouse.internal.row;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates the typed paths of a JSON column, because the server would reject the whole block if
 * one value did not fit its path's type.
 */
final class TypedPaths {
  private static final Pattern LIMIT = Pattern.compile("max_dynamic_(paths|types) *= *\\d+");
  private static final Pattern PATH = Pattern.compile("(`[^`\\\\]+`|[\\w.]+)\\s+(.+)");
  private static final Pattern TYPE =
      Pattern.compile("(?:Nullable\\()?(String|Bool|Float(?:32|64)|U?Int(?:8|16|32|64))\\)?");

  static final TypedPaths NONE = new TypedPaths(ParsedType.parse("JSON"));

  private final Map<String, String> types = new HashMap<>();

  /**
   * Reads the typed paths of a JSON type, and rejects any whose values the sink cannot validate.
   */
  TypedPaths(ParsedType json) {
    for (String argument : json.arguments()) {
      if (LIMIT.matcher(argument).matches()) {
        continue;
      }
      Matcher path = PATH.matcher(argument);
      Matcher type = TYPE.matcher(path.matches() ? CodecResolver.valueType(path.group(2)) : "");
      if (!type.matches()) {
        throw new IllegalArgumentException(
            "type JSON: the sink does not support '"
                + argument
                + "', only limits, and paths of String, Bool and numbers of up to 64 bits");
      }
      types.put(path.group(1).replace("`", ""), type.group(1));
    }
  }

  /**
   * Formats a JSON type as the server prints it, with the limits first and then the sorted paths.
   */
  static String canonical(ParsedType json) {
    List<String> arguments = new ArrayList<>();
    Map<String, String> paths = new TreeMap<>();
    for (String argument : json.arguments()) {
      Matcher path = PATH.matcher(argument);
      if (LIMIT.matcher(argument).matches() || !path.matches()) {
        arguments.add(argument.replace(" ", ""));
      } else {
        String name = path.group(1).replace("`", "");
        String quoted = name.contains(".") ? "`" + name + "`" : path.group(1);
        paths.put(name, quoted + " " + CodecResolver.normalized(path.group(2)));
      }
    }
    arguments.addAll(paths.values());
    return arguments.isEmpty() ? "JSON" : "JSON(" + String.join(", ", arguments) + ")";
  }

  /** Validates the parser's current value. For null, the server stores the type's default. */
  void check(String path, JsonParser parser) throws IOException {
    String type = types.get(path);
    JsonToken token = parser.currentToken();
    if (type == null || token == JsonToken.VALUE_NULL) {
      return;
    }
    boolean fits =
        switch (type) {
          case "String" -> token.isScalarValue();
          case "Bool" -> token.isBoolean();
          case "Float32", "Float64" -> token.isNumeric();
          default ->
              token == JsonToken.VALUE_NUMBER_INT && inRange(parser.getBigIntegerValue(), type);
        };
    if (!fits) {
      throw new InvalidValueException("its path '" + path + "' does not fit " + type);
    }
  }

  private static boolean inRange(BigInteger number, String type) {
    int bits = Integer.parseInt(type.substring(type.indexOf('t') + 1));
    return type.startsWith("U")
        ? number.signum() >= 0 && number.bitLength() <= bits
        : number.bitLength() < bits;
  }
}
