package dev.hookline.standalone.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares a query's rows with those that a test expects. */
final class RowComparison {

  /** Matches a string or a comment in SQL. */
  static final String SQL_TEXT = "'(?:[^'\\\\]++|\\\\.)*+'|--[^\\n]*|/\\*[\\s\\S]*?\\*/";

  private static final Pattern INNERMOST_BRACKETS = Pattern.compile("\\([^()]*\\)");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,8})?");
  private static final int MAX_SHOWN_ROWS = 20;

  /** YAML leaves quotes out, so 7 equals "7", but 1.10 is not "1.1". Only null equals NULL. */
  private static final Comparator<JsonNode> SAME_VALUE =
      (a, b) -> b.isValueNode() && a.isNull() == b.isNull() && isSame(a, b) ? 0 : 1;

  private RowComparison() {}

  /** Returns no line if the rows are equal. Their order counts only if the query sorts them. */
  static List<String> differences(TestFile test, List<JsonNode> actual) {
    List<JsonNode> expected =
        test.rows().stream()
            .<JsonNode>map(row -> JsonNodeFactory.instance.arrayNode().addAll(row))
            .toList();
    List<JsonNode> missing = new ArrayList<>();
    Map<Integer, List<Integer>> unmatchedByHash = new HashMap<>();
    for (int at = 0; at < actual.size(); at++) {
      unmatchedByHash.computeIfAbsent(hash(actual.get(at)), _ -> new ArrayList<>()).add(at);
    }
    boolean isInOrder = true;
    for (int i = 0; i < expected.size(); i++) {
      JsonNode row = expected.get(i);
      List<Integer> candidates = unmatchedByHash.getOrDefault(hash(row), List.of());
      Optional<Integer> match =
          candidates.stream().filter(at -> row.equals(SAME_VALUE, actual.get(at))).findFirst();
      isInOrder &= match.equals(Optional.of(i));
      match.ifPresentOrElse(at -> candidates.remove(/* element */ at), () -> missing.add(row));
    }
    List<JsonNode> unexpected =
        unmatchedByHash.values().stream().flatMap(List::stream).sorted().map(actual::get).toList();
    if (missing.isEmpty()
        && unexpected.isEmpty()
        && !isInOrder
        && hasClause(test.query(), "ORDER\\s+BY\\b")) {
      return show("the query returns the rows in another order: ", actual).toList();
    }
    return Stream.concat(show("missing:    ", missing), show("unexpected: ", unexpected)).toList();
  }

  /** Returns a hash that is equal for values that {@link #SAME_VALUE} takes for the same. */
  private static int hash(JsonNode node) {
    if (node.isArray()) {
      return node.valueStream().map(RowComparison::hash).toList().hashCode();
    } else if (node.isObject()) {
      return node.valueStream().mapToInt(RowComparison::hash).sum();
    }
    String text = node.asText();
    return NUMBER.matcher(text).matches()
        ? new BigDecimal(text).stripTrailingZeros().hashCode()
        : text.hashCode();
  }

  private static boolean isSame(JsonNode a, JsonNode b) {
    return (a.isNumber() && b.isNumber())
        ? a.decimalValue().compareTo(b.decimalValue()) == 0
        : a.asText().equals(b.asText());
  }

  /** Returns whether the query, and not only a subquery, has a clause such as {@code FORMAT}. */
  static boolean hasClause(String query, String clause) {
    String outer =
        query
            .replaceAll("`[^`]*`|\"[^\"]*\"|" + SQL_TEXT, " ")
            .strip()
            .replaceFirst("(?s)^\\(([^()]*(\\(.*\\))?[^()]*)\\);?$", "$1");
    while (INNERMOST_BRACKETS.matcher(outer).find()) {
      outer = INNERMOST_BRACKETS.matcher(outer).replaceAll(" ");
    }
    return outer.matches("(?is).*\\b" + clause + ".*");
  }

  private static Stream<String> show(String label, List<JsonNode> rows) {
    int more = rows.size() - MAX_SHOWN_ROWS;
    return Stream.concat(
        rows.stream().limit(MAX_SHOWN_ROWS).map(row -> label + row),
        Stream.of(label + more + " more").filter(_ -> more > 0));
  }
}
