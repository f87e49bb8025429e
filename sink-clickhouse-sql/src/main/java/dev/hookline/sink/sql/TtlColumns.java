package dev.hookline.sink.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the columns that decide when a table's TTL deletes a row. */
final class TtlColumns {
  /** Matches a string, a name or punctuation. A function's name includes its parenthesis. */
  private static final Pattern TOKEN =
      Pattern.compile("'(?:[^'\\\\]|\\\\.)*+'|`(?:[^`\\\\]|\\\\.)*+`|\\.?\\w+\\(?|[()\\[\\],]");

  /** The keywords of the rules that move or recompress rows. */
  private static final Set<String> KEEPS_ROWS = Set.of("DISK", "VOLUME", "RECOMPRESS");

  private TtlColumns() {}

  /**
   * Returns the names that the TTL uses, directly or through a computed column. They also include
   * its keywords and literals, so look up only the names of columns.
   *
   * @param engine the table's engine with all its clauses
   * @param computed the expression of each column that the server computes
   */
  static Set<String> of(String engine, Map<String, String> computed) {
    Set<String> names = new TreeSet<>();
    for (List<String> rule : rules(engine)) {
      if (Collections.disjoint(rule, KEEPS_ROWS)) {
        addNames(rule, computed, names);
      }
    }
    return names;
  }

  private static void addNames(
      List<String> tokens, Map<String, String> computed, Set<String> names) {
    for (String token : tokens) {
      String name = token.replaceAll("^`|`$", "").replaceAll("\\\\(.)", "$1");
      if (names.add(name) && computed.containsKey(name)) {
        addNames(tokens(computed.get(name)), computed, names);
      }
    }
  }

  /** Returns the tokens of each rule of the TTL clause. */
  private static List<List<String>> rules(String engine) {
    List<List<String>> rules = new ArrayList<>();
    int depth = 0;
    for (String token : tokens(engine)) {
      if (depth == 0 && token.equals("SETTINGS")) {
        break;
      } else if (depth == 0 && token.equals(rules.isEmpty() ? "TTL" : ",")) {
        rules.add(new ArrayList<>());
      } else if (token.endsWith("(") || token.equals("[")) {
        depth++;
      } else if (token.equals(")") || token.equals("]")) {
        depth--;
      } else if (!rules.isEmpty()) {
        rules.get(rules.size() - 1).add(token);
      }
    }
    return rules;
  }

  private static List<String> tokens(String sql) {
    return TOKEN.matcher(sql).results().map(MatchResult::group).toList();
  }
}
