package dev.hookline.clients.clickhouse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the tables that a query may read, without parsing it. */
public final class QueryWords {

  private static final Pattern WORD_AND_NEXT =
      Pattern.compile("(\\w+)(?=[`\"\\s]*\\.[`\"\\s]*(\\w+)|)");

  private static final Sql VIEWS =
      Sql.of(
          """
          SELECT if(database = currentDatabase(), name, database || '.' || name) AS word, as_select FROM system.tables
          WHERE engine = 'View' AND lower(database) NOT IN ('system', 'information_schema')""");

  private record View(String word, String asSelect) {}

  private QueryWords() {}

  /**
   * Returns all words of a query, and of the definitions of the views that it uses directly or
   * indirectly. The names of the tables that the query reads are among these words. A qualified
   * name is also included as {@code database.table}.
   */
  public static Set<String> of(String sql, ClickHouseClient clickHouse) {
    Set<String> words = new HashSet<>();
    Map<String, String> views = new HashMap<>();
    clickHouse.forEach(VIEWS, View.class, view -> views.put(view.word(), view.asSelect()));
    Deque<String> queries = new ArrayDeque<>();
    queries.add(sql);
    while (!queries.isEmpty()) {
      for (String word : split(queries.remove())) {
        if (words.add(word) && views.containsKey(word)) {
          queries.add(views.get(word));
        }
      }
    }
    return words;
  }

  private static List<String> split(String query) {
    List<String> words = new ArrayList<>();
    Matcher word = WORD_AND_NEXT.matcher(query);
    while (word.find()) {
      words.add(word.group(1));
      if (word.group(2) != null) {
        words.add(word.group(1) + "." + word.group(2));
      }
    }
    return words;
  }
}
