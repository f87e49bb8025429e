package dev.hookline.alerts;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the tables that a query may read, without parsing it. */
final class QueryWords {

  private static final Pattern WORD = Pattern.compile("\\w+");

  private static final Sql VIEWS =
      Sql.of(
          """
          SELECT name, as_select FROM system.tables
          WHERE engine = 'View' AND lower(database) NOT IN ('system', 'information_schema')""");

  private record View(String name, String asSelect) {}

  private QueryWords() {}

  /** Returns the words of a query and of all views below it. They include its tables. */
  static Set<String> of(String sql, ClickHouseClient clickHouse) {
    Set<String> words = new HashSet<>();
    Map<String, String> views = new HashMap<>();
    clickHouse.forEach(
        VIEWS, View.class, view -> views.merge(view.name(), view.asSelect() + " ", String::concat));
    Deque<String> queries = new ArrayDeque<>();
    queries.add(sql);
    while (!queries.isEmpty()) {
      for (String word : WORD.matcher(queries.remove()).results().map(m -> m.group()).toList()) {
        if (words.add(word) && views.containsKey(word)) {
          queries.add(views.get(word));
        }
      }
    }
    return words;
  }
}
