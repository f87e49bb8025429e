package dev.hookline.tables;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tables and views that a dry run would have created, changed or dropped so far. Its {@link
 * #client} shows them as if they existed, so the migrators take the decisions of a real run. For
 * example, a rollup is checked against the column that its typed table is about to get.
 */
final class PlannedTables {

  private static final Pattern DROP = Pattern.compile("DROP \\w+ IF EXISTS (\\S+).*");
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?s)(?:CREATE|ALTER) [A-Z ]+ (\\S+)(?:\\s.*?DEFINER\\s+AS\\s+(.*?)|.*?)(?: COMMENT ('(?:[^'\\\\]|\\\\.)*+'))?");

  /** The groups: IN, the qualified name, the name, a dot or arguments, an alias, FINAL. */
  private static final Pattern REFERENCE =
      Pattern.compile("(\\bIN \\(?)?\\b(\\w+\\.(\\w++))(\\.|\\([^()]*\\))?( AS \\S+)?( FINAL)?");

  private static final String CATALOG =
      """
      (SELECT database, name, comment, as_select, create_table_query, engine, engine_full, uuid, total_rows
      FROM system.tables WHERE NOT has(%s, database || '.' || name)
      UNION ALL SELECT splitByChar('.', t.1)[1], splitByChar('.', t.1)[2], t.2, t.3, '', if(t.3 = '', '', 'View'), '', generateUUIDv4(), NULL
      FROM (SELECT arrayJoin([('', '', '')%s]) AS t))""";

  /** Each map has qualified names as its keys. A comment is an SQL literal. */
  private final Map<String, String> comments = new HashMap<>();

  private final Map<String, String> queries = new HashMap<>();
  private final Map<String, String> columns = new HashMap<>();
  private final Set<String> dropped = new HashSet<>();

  /** Returns a copy that cannot write, and that also works before its database exists. */
  ClickHouseClient client(ClickHouseClient real) {
    ClickHouseClient reader = real.plusSetting("readonly", "2");
    try {
      reader.execute(Sql.of("SELECT 1"));
    } catch (ClickHouseException e) {
      if (e.code() != ClickHouseException.UNKNOWN_DATABASE) {
        throw e;
      }
      reader = reader.plusSetting("database", "default");
    }
    return reader.withRewrite(
        sql ->
            sql.startsWith("DESCRIBE")
                ? withStandIns(sql)
                : withCatalog(sql).replace("currentDatabase()", Literals.of(real.database())));
  }

  /** Notes what a DDL statement drops, and the query and the comment that it sets. */
  void add(String statement) {
    Matcher drop = DROP.matcher(statement);
    Matcher definition = DEFINITION.matcher(statement.strip());
    if (drop.matches()) {
      dropped.add(drop.group(1));
      comments.remove(drop.group(1));
    } else if (definition.matches()
        && (definition.group(2) != null || definition.group(3) != null)) {
      String name = definition.group(1);
      dropped.remove(name);
      comments.put(name, definition.group(3) == null ? "''" : definition.group(3));
      queries.put(name, definition.group(2) == null ? "" : definition.group(2));
    }
  }

  void setColumns(String table, String declarations) {
    columns.put(table, declarations);
  }

  private String withCatalog(String sql) {
    StringBuilder rows = new StringBuilder();
    comments.forEach(
        (name, comment) ->
            rows.append(
                ", (%s, %s, %s)"
                    .formatted(Literals.of(name), comment, Literals.of(queries.get(name)))));
    Set<String> replaced = new HashSet<>(dropped);
    replaced.addAll(comments.keySet());
    String catalog = CATALOG.formatted(Literals.of(List.copyOf(replaced)), rows);
    return sql.replaceAll("system\\.tables(?=\\s+WHERE)", Matcher.quoteReplacement(catalog));
  }

  /** Replaces each planned table by an empty one with its columns, and each view by its query. */
  private String withStandIns(String sql) {
    return REFERENCE.matcher(sql).replaceAll(found -> Matcher.quoteReplacement(standIn(found)));
  }

  private String standIn(MatchResult reference) {
    String name = reference.group(2);
    String query = queries.getOrDefault(name, "");
    String relation;
    if (dropped.contains(name)) {
      relation = "`" + name + " (dropped)`";
    } else if (columns.containsKey(name)) {
      relation = "(SELECT * FROM null(" + Literals.of(columns.get(name)) + "))";
    } else if (!query.isEmpty()) {
      // Only the types of a view's parameters matter.
      relation =
          "("
              + withStandIns(
                  query.replaceAll("\\{\\w+:([\\w()]+)}", "defaultValueOfTypeName('$1')"))
              + ")";
    } else {
      return reference.group();
    }
    if (".".equals(reference.group(4))) { // a qualified column
      return Objects.toString(reference.group(1), "") + reference.group(3) + ".";
    }
    if (reference.group(1) != null) {
      return reference.group(1) + relation;
    }
    return relation
        + (reference.group(5) == null ? " AS " + reference.group(3) : reference.group(5));
  }
}
