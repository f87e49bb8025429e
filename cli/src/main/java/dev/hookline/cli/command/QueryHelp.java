package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.ResultTable.Column;
import dev.hookline.schema.View;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.tables.UserTables;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Tells the user of {@code hookline query} what there is to read, and how to correct a query. */
final class QueryHelp {
  private static final String QUERY = CliContext.COMMAND + " query";

  /** ClickHouse sees no columns in a parameterized view that lacks its parentheses. */
  private static final Set<Integer> NO_COLUMNS = Set.of(47, 51, 90);

  private static final int UNSUPPORTED_IN_MATERIALIZED_VIEW = 397;
  private static final int UNKNOWN_QUERY_PARAMETER = 456;

  private static final String OWN_TABLES =
      "SELECT name FROM system.tables WHERE database = {own:String} AND NOT match(name, '^[._]')";

  private QueryHelp() {}

  /** Prints the user's tables and the views, with a line about each. */
  static void printTables(ClickHouseClient analyst, Terminal terminal) {
    Map<String, String> lines = new TreeMap<>();
    String own = analyst.database() + "_own";
    Map<String, String> about = describeOwnTables(analyst);
    for (String name : analyst.strings(Sql.of(OWN_TABLES).bind("own", own))) {
      lines.put(own + "." + name, about.getOrDefault(name, "Derived table"));
    }
    for (WorkDatabase.WorkObject object : WorkDatabase.objects(analyst)) {
      String kind = object.engine().equals("View") ? "View" : "Table";
      lines.put(
          WorkDatabase.nameFor(analyst.database()) + "." + object.name(), kind + " of the builder");
    }
    for (View view : View.all()) {
      if (view.name().startsWith("v_")) {
        // A parameterized view is shown with the first parameter of its example.
        String call = view.example().replaceFirst(".* FROM ([^,)]+).*", "$1)");
        lines.put(call.isEmpty() ? view.name() : call, view.summary());
      }
    }
    TextTable table = new TextTable().add(Column.text("name"), lines.keySet().stream());
    terminal.printTable(table.add(Column.text("content"), lines.values().stream()), "");
    terminal.print("\nTo see the columns, run: " + QUERY + " 'DESCRIBE v_events'");
    terminal.print("For a view with parentheses, use DESCRIBE (SELECT * FROM name(…)).");
  }

  private static Map<String, String> describeOwnTables(ClickHouseClient analyst) {
    Map<String, String> about = new TreeMap<>();
    for (TypedTable table : TypedTables.list(analyst)) {
      about.put(table.name(), "Typed table of events from " + String.join(", ", table.sources()));
    }
    new UserTables(analyst)
        .computed()
        .forEach(table -> about.put(table.name(), table.description()));
    return about;
  }

  /**
   * Returns ClickHouse's error, followed by the way out if one is known. It omits the long parts:
   * the copy of the statement, the columns of a grant, most expected tokens, and the version.
   */
  static String explain(ClickHouseException e, String statement, boolean asBuilder) {
    String error =
        String.valueOf(e.getMessage())
            .replaceFirst(
                "(?s)[.:]? [Ii]n scope .*?(?=\\. Maybe you meant|\\. \\([A-Z_]+\\)|$)", "")
            .replaceFirst("(?<=SELECT)\\([\\w, ]+\\)(?= ON )", "")
            .replaceFirst("(?s)(Expected one of: .{80}[^,]*), .*", "$1, …")
            .replaceFirst(" \\(version .*", "");
    String advice = asBuilder ? builderAdvice(e.code()) : advice(e.code(), error, statement);
    return (error.strip() + " " + advice).strip();
  }

  private static String builderAdvice(int code) {
    return switch (code) {
      case ClickHouseException.UNKNOWN_TABLE ->
          "Name Hookline's views with their database, as in hookline.v_events.";
      case ClickHouseException.ACCESS_DENIED ->
          "The builder reads only views, and creates only views and MergeTree tables; see docs/reference/limits.md#the-builder.";
      case UNSUPPORTED_IN_MATERIALIZED_VIEW ->
          "Create a view, or run CREATE OR REPLACE TABLE on a schedule of your own.";
      default -> "";
    };
  }

  /** The error is searched only for the names of columns and tables. */
  private static String advice(int code, String error, String statement) {
    if (code == ClickHouseException.ACCESS_DENIED && has(error, "CREATE (TABLE|VIEW)")) {
      return "Add --build to create views and tables in the work database.";
    }
    for (View view : View.all()) {
      if (!view.example().isEmpty()
          && ((code == UNKNOWN_QUERY_PARAMETER && has(statement, view.name()))
              || (NO_COLUMNS.contains(code)
                  && has(
                      statement, "(?i:from|join)\\s+(\\w+\\.)?" + view.name() + "(?!\\s*\\()")))) {
        return view.name() + " has parameters. Call it as " + view.example();
      }
    }
    if (code == ClickHouseException.UNKNOWN_IDENTIFIER && has(error, "payload")) {
      for (String view : List.of("v_events", "v_rejected_events")) {
        if (has(statement, view)) {
          return "%s has no payloads. Read %1$s_with_payloads, and add --payloads.".formatted(view);
        }
      }
    }
    boolean isDenied = code == ClickHouseException.ACCESS_DENIED && has(error, "SELECT");
    if (isDenied && has(error, "(normalized|rejected)_events")) {
      return "The analyst user cannot read payloads. Add --payloads to run this as the auditor user.";
    }
    return code == ClickHouseException.UNKNOWN_TABLE
            || code == ClickHouseException.UNKNOWN_DATABASE
            || (isDenied && has(error, "typed_\\w+"))
        ? "Run '%s' to list the views, and your tables with their database.".formatted(QUERY)
        : "";
  }

  private static boolean has(String text, String word) {
    return Pattern.compile("\\b" + word + "\\b").matcher(text).find();
  }
}
