package dev.hookline.schema.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tables and views of a database at one moment.
 *
 * <p>The comment of each of our views names its file and a checksum. There is no separate log that
 * could disagree with the views.
 */
final class InstalledViews {

  /** Separates a view's name from the random suffix of its temporary copy. */
  static final String TEMPORARY = "__tmp_";

  private static final Pattern COMMENT =
      Pattern.compile("Managed by hookline migrate: views/(\\w+)\\.sql, checksum \\w+");

  /**
   * A table or a view.
   *
   * @param target the table after {@code TO}; empty unless it is an incremental view
   */
  record Entry(String comment, String target) {}

  private final Map<String, Entry> entries = new TreeMap<>();

  InstalledViews(MigrationClient client, SqlTemplate template) {
    String sql =
        """
        SELECT name, comment,
            extract(create_table_query, '^CREATE MATERIALIZED VIEW [^ ]+ TO [^ .]+[.]`?([^ `]+)')
        FROM system.tables WHERE database = '${database}' AND NOT startsWith(name, '.')""";
    for (JsonNode row : client.run(template.fill(sql), "listing the views")) {
      entries.put(row.get(0).asText(), new Entry(row.get(1).asText(), row.get(2).asText()));
    }
  }

  /** Returns the names and types of the columns of each table, as one text. */
  static Map<String, String> columns(MigrationClient client, SqlTemplate template) {
    String sql =
        """
        SELECT table, toString(arraySort(groupArray((position, name, type)))) FROM system.columns
        WHERE database = '${database}' AND NOT startsWith(table, '.') GROUP BY table""";
    Map<String, String> columns = new HashMap<>();
    client
        .run(template.fill(sql), "listing the columns")
        .forEach(row -> columns.put(row.get(0).asText(), row.get(1).asText()));
    return columns;
  }

  static String comment(View view, String checksum) {
    return "Managed by hookline migrate: " + view.path() + ", checksum " + checksum;
  }

  boolean exists(String name) {
    return entries.containsKey(name);
  }

  /** Returns an entry of empty strings if there is no such table. */
  Entry get(String name) {
    return entries.getOrDefault(name, new Entry("", ""));
  }

  /** A user's copy of one of our views may have our comment, but it has another name. */
  boolean isOurs(String name) {
    Matcher comment = COMMENT.matcher(get(name).comment());
    return comment.matches()
        && (name.equals(comment.group(1)) || name.startsWith(comment.group(1) + TEMPORARY));
  }

  List<String> ours() {
    return entries.keySet().stream().filter(this::isOurs).toList();
  }
}
