package dev.hookline.cli.command;

import dev.hookline.clients.HooklineException;
import dev.hookline.schema.View;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the calls of parameterized views, because ClickHouse ignores an unknown parameter. */
final class ViewCalls {
  private static final Pattern TOKEN =
      Pattern.compile("(?s)--[^\n]*|/\\*.*?\\*/|(['`\"])(?:(?!\\1)[^\\\\]|\\\\.)*+\\1|\\w+|\\S");
  private static final Pattern CALL = Pattern.compile("\\bv_\\w+[`\"\\s]*\\(");
  private static final Pattern PARAMETER = Pattern.compile("(?<=\\{)\\w+(?=:)");

  private ViewCalls() {}

  /** Takes the views as a supplier, because most statements need not wait for their files. */
  static void requireKnownParameters(String statement, Supplier<List<View>> views) {
    if (!CALL.matcher(statement).find()) {
      return;
    }
    Map<String, Set<String>> parameters =
        views.get().stream().collect(Collectors.toMap(View::name, ViewCalls::parametersOf));
    List<String> tokens =
        TOKEN
            .matcher(statement)
            .results()
            .map(token -> token.group().replaceFirst("^[`\"](.+).$", "$1"))
            .filter(token -> !token.startsWith("--") && !token.startsWith("/*"))
            .toList();
    Deque<String> calls = new ArrayDeque<>();
    for (int i = 1; i < tokens.size() - 1; i++) {
      String token = tokens.get(i);
      String previous = tokens.get(i - 1);
      Set<String> known = calls.isEmpty() ? null : parameters.get(calls.peek());
      if (token.matches("[(\\[]")) {
        calls.push(previous);
      } else if (token.matches("[)\\]]")) {
        calls.poll();
      } else if (known != null
          && !known.isEmpty()
          && previous.matches("[(,]")
          && tokens.get(i + 1).equals("=")
          && !known.contains(token)) {
        throw HooklineException.checkFailed(
            "%s has no parameter '%s'; it takes %s"
                .formatted(calls.peek(), token, String.join(", ", known)));
      }
    }
  }

  private static Set<String> parametersOf(View view) {
    Set<String> names = new TreeSet<>();
    PARAMETER.matcher(view.select()).results().forEach(name -> names.add(name.group()));
    return names;
  }
}
