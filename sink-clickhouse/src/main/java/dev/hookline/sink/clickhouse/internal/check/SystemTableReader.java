package dev.hookline.sink.clickhouse.internal.check;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.client.FailureKind;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.client.TableState;
import dev.hookline.sink.clickhouse.internal.row.PartitionExpression;
import dev.hookline.sink.clickhouse.internal.row.PartitionExpression.StoredColumn;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads the definitions of tables and views from ClickHouse's system tables. It takes two queries
 * to read any number of definitions, plus one for the query plan of each view that needs it.
 */
final class SystemTableReader {
  private static final String WINDOW = "deduplication_window";

  /**
   * Reads tables and views. The filter may also match a table of the same name in another database,
   * but filtering on (database, name) pairs would make the server build the definitions of all its
   * tables first.
   */
  private static final String DEFINITIONS =
      """
      SELECT database, name, engine, engine_full AS full, sorting_key, toString(uuid) AS id,
          create_table_query, as_select, dependencies_database, dependencies_table,
          formatQuerySingleLine('SELECT ' || if(empty(partition_key), 'tuple()', partition_key))
              AS partition,
          multiIf(
              startsWith(engine, 'Replicated'),
              (SELECT toString(value) FROM system.replicated_merge_tree_settings
               WHERE name = 'replicated_deduplication_window'),
              startsWith(engine, 'Shared'),
              (SELECT toString(value) FROM system.merge_tree_settings
               WHERE name = 'replicated_deduplication_window'),
              (SELECT toString(value) FROM system.merge_tree_settings
               WHERE name = 'non_replicated_deduplication_window')) AS default_window
      FROM system.tables
      WHERE database IN {databases:Array(String)} AND name IN {tables:Array(String)}""";

  private static final String COLUMNS =
      """
      SELECT database, table, name, type, toString(default_kind) AS kind,
          toUInt64(is_in_partition_key AND NOT is_in_sorting_key) AS only_partitions
      FROM system.columns
      WHERE database IN {databases:Array(String)} AND table IN {tables:Array(String)}
      ORDER BY position""";

  private static final String IDENTIFIER = "(`(?:[^`\\\\]|\\\\.)*`|[A-Za-z_][A-Za-z0-9_]*)";

  /** Matches a view's CREATE statement up to its target table. */
  private static final Pattern TO =
      Pattern.compile(
          ("CREATE MATERIALIZED VIEW (?:IF NOT EXISTS )?%1$s\\.%1$s(?: UUID '[^']*')?(?: ON"
                  + " CLUSTER \\S+)? TO (?:%1$s\\.)?%1$s(?= |$)")
              .formatted(IDENTIFIER));

  /**
   * Matches an engine with a version column, which comes after the Keeper path and replica name if
   * the engine has them.
   */
  private static final Pattern VERSIONED =
      Pattern.compile("\\w*ReplacingMergeTree\\((?:'[^']*', )*[^')]");

  private static final Pattern ROW_POLICY =
      Pattern.compile("Row level filter|Row-level security filter|ReadNothing \\(");

  private final ServerConnection server;
  private final TargetTable sinkTable;

  SystemTableReader(ServerConnection server, TargetTable sinkTable) {
    this.server = server;
    this.sinkTable = sinkTable;
  }

  /** Reads one table; if it is missing, {@link TableInfo#exists()} is false. */
  TableInfo table(TableName name) throws QueryFailedException, InterruptedException {
    return tables(List.of(name)).getOrDefault(name, TableInfo.missing(name));
  }

  /**
   * Returns the views that an insert into the table triggers, breadth first and without repeats.
   *
   * @param included a view that fails this test is omitted, along with the views that it feeds
   */
  List<ViewInfo> dependentViews(TableInfo table, Predicate<ViewInfo> included)
      throws QueryFailedException, InterruptedException {
    List<ViewInfo> dependents = new ArrayList<>();
    Set<TableName> seen = new HashSet<>();
    List<TableName> next = table.directViews();
    while (!next.isEmpty()) {
      List<ViewInfo> views =
          views(next.stream().filter(seen::add).toList()).stream().filter(included).toList();
      dependents.addAll(views);
      next = views.stream().flatMap(view -> view.target().directViews().stream()).toList();
    }
    return dependents;
  }

  /** Whether the user may run SYSTEM SYNC REPLICA on the sink's table. */
  boolean maySyncReplica() throws QueryFailedException, InterruptedException {
    String sql = "CHECK GRANT SYSTEM SYNC REPLICA ON " + sinkTable.quoted();
    return server.query(sql, Map.of()).get(0).getInteger(1) == 1;
  }

  /**
   * Whether a row policy hides rows of the sink's table from the user. The plan shows that without
   * a grant on {@code system.row_policies}. It has no filter if the table is empty, but only a
   * policy makes the server read the table instead of its row count.
   */
  boolean hasRowPolicy() throws QueryFailedException, InterruptedException {
    return server
        .query("EXPLAIN actions = 1 SELECT count() FROM " + sinkTable.quoted(), Map.of())
        .stream()
        .anyMatch(line -> ROW_POLICY.matcher(line.getString(1)).find());
  }

  /** Formats an expression as the server prints it. An empty expression stays empty. */
  String formatExpression(String expression) throws QueryFailedException, InterruptedException {
    if (expression.isEmpty()) {
      return "";
    }
    String sql = "SELECT formatQuerySingleLine('SELECT ' || {expression:String}) AS text";
    return partitionKey(
        server.query(sql, Map.of("expression", expression)).get(0).getString("text"));
  }

  /** Reads the column types, defaults and time zones on which a row's partition can depend. */
  PartitionExpression partitionExpression() throws QueryFailedException, InterruptedException {
    String sql =
        """
        SELECT name, type, default_expression FROM system.columns
        WHERE database = {database:String} AND table = {table:String} AND default_kind != 'EPHEMERAL'""";
    Map<String, StoredColumn> columns = new HashMap<>();
    for (GenericRecord row :
        server.query(sql, Map.of("database", sinkTable.database(), "table", sinkTable.table()))) {
      String name = row.getString("name");
      String type = row.getString("type");
      String zone = type.startsWith("DateTime") ? timeZone(name) : "";
      columns.put(name, new StoredColumn(type, row.getString("default_expression"), zone));
    }
    return new PartitionExpression(sinkTable.schema(), columns);
  }

  /**
   * Asks the server for a column's time zone. If the type names none, it is the zone of the server
   * or of the session that created the table.
   */
  private String timeZone(String column) throws QueryFailedException, InterruptedException {
    String sql =
        "SELECT timezoneOf(any({column:Identifier})) FROM " + sinkTable.quoted() + " WHERE 0";
    return server.query(sql, Map.of("column", column)).get(0).getString(1);
  }

  private Map<TableName, TableInfo> tables(Collection<TableName> names)
      throws QueryFailedException, InterruptedException {
    Map<TableName, TableInfo> tables = new HashMap<>();
    Map<TableName, Map<String, TableInfo.Column>> columns = columns(names);
    definitions(names)
        .forEach(
            (name, row) ->
                tables.put(name, table(name, row, columns.getOrDefault(name, Map.of()))));
    return tables;
  }

  private static TableInfo table(
      TableName name, GenericRecord row, Map<String, TableInfo.Column> columns) {
    String engine = row.getString("engine");
    boolean replicated = TableState.REPLICATED.matcher(engine).lookingAt();
    String windowSetting = (replicated ? "replicated_" : "non_replicated_") + WINDOW;
    Matcher explicitWindow =
        Pattern.compile("\\b" + windowSetting + " = '?(\\d+)").matcher(row.getString("full"));
    List<String> databases = row.getList("dependencies_database");
    List<String> views = row.getList("dependencies_table");
    return new TableInfo(
        name,
        engine,
        partitionKey(row.getString("partition")),
        withoutParentheses(row.getString("sorting_key")),
        VERSIONED.matcher(row.getString("full")).lookingAt(),
        windowSetting,
        Long.parseLong(
            explicitWindow.find() ? explicitWindow.group(1) : row.getString("default_window")),
        columns,
        IntStream.range(0, views.size())
            .mapToObj(i -> new TableName(databases.get(i), views.get(i)))
            .sorted(Comparator.comparing(TableName::toString))
            .toList());
  }

  private List<ViewInfo> views(List<TableName> names)
      throws QueryFailedException, InterruptedException {
    Map<TableName, GenericRecord> definitions = definitions(names);
    Map<TableName, Map<String, TableInfo.Column>> columns = columns(names);
    Map<TableName, List<TableName>> candidates = new HashMap<>();
    definitions.forEach((name, row) -> candidates.put(name, targetCandidates(name, row)));
    Map<TableName, TableInfo> targets =
        tables(candidates.values().stream().flatMap(List::stream).toList());
    List<ViewInfo> views = new ArrayList<>();
    for (TableName name : names) {
      GenericRecord row = definitions.get(name);
      if (row == null) {
        views.add(new ViewInfo(name, "", "", List.of(), false, List.of(), TableInfo.missing(name)));
        continue;
      }
      Map<String, TableInfo.Column> selected = columns.getOrDefault(name, Map.of());
      TableInfo.Column block = selected.get(TableSchema.INGEST_BLOCK);
      String select = row.getString("as_select");
      TableInfo target =
          candidates.get(name).stream()
              .filter(targets::containsKey)
              .findFirst()
              .map(targets::get)
              .orElse(TableInfo.missing(candidates.get(name).get(0)));
      views.add(
          new ViewInfo(
              name,
              row.getString("engine"),
              select,
              List.copyOf(selected.keySet()),
              block != null && block.type().equals("UUID"),
              combiningSteps(name, select, target),
              target));
    }
    return views;
  }

  /**
   * Returns the plan steps that combine rows. For a view in {@code strictViews}, they matter only
   * if its target has a version column. For other views the plan is always read, because that also
   * shows whether the user may run the SELECT to backfill the view.
   */
  private List<String> combiningSteps(TableName view, String select, TableInfo target)
      throws QueryFailedException, InterruptedException {
    boolean strict = view.isStrictFor(sinkTable);
    try {
      return strict && !target.versioned() ? List.of() : ViewPlan.combiningSteps(server, select);
    } catch (QueryFailedException e) {
      if (strict || e.code() == 0 || e.kind() == FailureKind.RETRYABLE) {
        throw e;
      }
      return ViewPlan.REJECTED;
    }
  }

  /**
   * Returns the possible names of a view's target table. A view without TO has an inner table,
   * which is named after the view's UUID in an Atomic database, and after the view's name in an
   * Ordinary one.
   */
  private static List<TableName> targetCandidates(TableName view, GenericRecord row) {
    Matcher to = TO.matcher(row.getString("create_table_query"));
    if (to.lookingAt()) {
      String database = to.group(3) == null ? view.database() : unquoted(to.group(3));
      return List.of(new TableName(database, unquoted(to.group(4))));
    }
    return List.of(
        new TableName(view.database(), ".inner_id." + row.getString("id")),
        new TableName(view.database(), ".inner." + view.table()));
  }

  private Map<TableName, GenericRecord> definitions(Collection<TableName> names)
      throws QueryFailedException, InterruptedException {
    Map<TableName, GenericRecord> rows = new HashMap<>();
    for (GenericRecord row : queryAbout(names, DEFINITIONS)) {
      rows.put(new TableName(row.getString("database"), row.getString("name")), row);
    }
    return rows;
  }

  private Map<TableName, Map<String, TableInfo.Column>> columns(Collection<TableName> names)
      throws QueryFailedException, InterruptedException {
    Map<TableName, Map<String, TableInfo.Column>> columns = new HashMap<>();
    for (GenericRecord row : queryAbout(names, COLUMNS)) {
      columns
          .computeIfAbsent(
              new TableName(row.getString("database"), row.getString("table")),
              name -> new LinkedHashMap<>())
          .put(
              row.getString("name"),
              new TableInfo.Column(
                  row.getString("type"),
                  row.getString("kind"),
                  row.getLong("only_partitions") > 0));
    }
    return columns;
  }

  private List<GenericRecord> queryAbout(Collection<TableName> names, String sql)
      throws QueryFailedException, InterruptedException {
    if (names.isEmpty()) {
      return List.of();
    }
    List<String> databases = names.stream().map(TableName::database).distinct().toList();
    List<String> tables = names.stream().map(TableName::table).distinct().toList();
    return server.query(sql, Map.of("databases", databases, "tables", tables));
  }

  /** Extracts the key from {@code SELECT key}, and normalizes {@code tuple(…)}. */
  private static String partitionKey(String select) {
    String key = select.substring("SELECT ".length());
    if (key.equals("tuple()")) {
      return "";
    }
    return key.startsWith("tuple(") ? key.substring("tuple".length()) : key;
  }

  /** Removes one pair of parentheses around the whole key, or {@code tuple(…)}. */
  private static String withoutParentheses(String key) {
    String text = key.startsWith("tuple(") ? key.substring("tuple".length()) : key;
    if (!text.startsWith("(") || !text.endsWith(")")) {
      return text;
    }
    int depth = 0;
    for (int i = 0; i < text.length() - 1; i++) {
      if (text.charAt(i) == '(') {
        depth++;
      } else if (text.charAt(i) == ')') {
        depth--;
      }
      if (depth == 0) {
        return text;
      }
    }
    return text.substring(1, text.length() - 1);
  }

  private static String unquoted(String identifier) {
    return identifier.startsWith("`")
        ? identifier.substring(1, identifier.length() - 1).replaceAll("\\\\(.)", "$1")
        : identifier;
  }
}
