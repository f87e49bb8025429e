package dev.hookline.sink.clickhouse.internal.row;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A parsed ClickHouse type.
 *
 * @param name such as {@code DateTime64}
 * @param arguments types or literals, such as {@code 3} and {@code 'UTC'}
 */
public record ParsedType(String name, List<String> arguments) {
  /** Types whose arguments may have names. */
  private static final Set<String> NAMED = Set.of("Tuple", "Nested");

  private static final Pattern ELEMENT =
      Pattern.compile("(`(?:[^`\\\\]|\\\\.)+`|[A-Za-z_][A-Za-z0-9_]*)\\s+(\\S.*)");

  /** Parses a type or a function call. Throws IllegalArgumentException if it is malformed. */
  public static ParsedType parse(String text) {
    String trimmed = text.strip();
    int open = trimmed.indexOf('(');
    if (open < 0) {
      return new ParsedType(trimmed, List.of());
    }
    if (!trimmed.endsWith(")")) {
      throw new IllegalArgumentException("type '" + trimmed + "' has no closing parenthesis");
    }
    String inside = trimmed.substring(open + 1, trimmed.length() - 1);
    return new ParsedType(trimmed.substring(0, open).strip(), split(inside, trimmed));
  }

  /** The type in the server's notation. */
  String canonical() {
    if (arguments.isEmpty()) {
      return name;
    }
    boolean named = NAMED.contains(name);
    return name
        + arguments.stream()
            .map(argument -> named ? element(argument).canonical() : argument(argument))
            .collect(Collectors.joining(", ", "(", ")"));
  }

  private static String argument(String argument) {
    return isLiteral(argument) ? literal(argument) : CodecResolver.normalized(argument);
  }

  /** Parses an argument of Tuple or Nested: a type with an optional name. */
  public static Element element(String argument) {
    Matcher matcher = ELEMENT.matcher(argument);
    return matcher.matches()
        ? new Element(matcher.group(1), matcher.group(2).strip())
        : new Element("", argument);
  }

  /**
   * An element of a tuple.
   *
   * @param name as written, including quotes; empty if none
   */
  public record Element(String name, String type) {
    private String canonical() {
      String normalized = CodecResolver.normalized(type);
      return name.isEmpty() ? normalized : name + " " + normalized;
    }
  }

  private static boolean isLiteral(String argument) {
    char first = argument.charAt(0);
    return first == '\'' || Character.isDigit(first);
  }

  private static String literal(String argument) {
    int end = argument.lastIndexOf('\'');
    int equals = argument.indexOf('=', end + 1);
    return equals < 0
        ? argument
        : argument.substring(0, end + 1) + " = " + argument.substring(equals + 1).strip();
  }

  private static List<String> split(String inside, String whole) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    boolean quoted = false;
    for (int i = 0; i < inside.length(); i++) {
      char c = inside.charAt(i);
      if (quoted) {
        if (c == '\\') {
          i++;
        } else if (c == '\'') {
          quoted = false;
        }
      } else if (c == '\'') {
        quoted = true;
      } else if (c == '(') {
        depth++;
      } else if (c == ')') {
        depth--;
      } else if (c == ',' && depth == 0) {
        parts.add(inside.substring(start, i).strip());
        start = i + 1;
      }
    }
    parts.add(inside.substring(start).strip());
    if (quoted || depth != 0 || parts.contains("")) {
      throw new IllegalArgumentException("type '" + whole + "' is malformed");
    }
    return parts;
  }
}
