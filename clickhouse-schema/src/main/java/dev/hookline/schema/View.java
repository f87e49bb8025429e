package dev.hookline.schema;

import dev.hookline.clients.clickhouse.Literals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file in {@code views/}. It has one statement, in which {@code AS} ends a line:
 *
 * <pre>
 * CREATE [MATERIALIZED] VIEW ${database}.name [clauses] AS
 * SELECT … FROM ${database}.other;
 * </pre>
 *
 * <p>A view inherits no column comments from its table. So if the query is {@code [WITH …] SELECT *
 * [EXCEPT (…)] [REPLACE (…)] [, …] FROM table FINAL [LEFT ANY JOIN …]}, or a {@code UNION ALL} that
 * starts with one, the migrator copies the table's columns with their comments. The file lists only
 * the columns that the query adds.
 *
 * @param name the name of the view, and of its file without {@code .sql}
 * @param clauses the text between the name and {@code AS}, such as the columns
 * @param select the query, before placeholders are replaced
 * @param example the query in its comment line {@code -- Call it as …}; empty if it has none
 * @param summary the first sentence of its first line, which {@code hookline query} shows
 */
public record View(
    String name, Kind kind, String clauses, String select, String example, String summary) {

  /** When ClickHouse runs the query. */
  public enum Kind {
    /** At each read. */
    PLAIN,
    /** At each insert, into the table after {@code TO}. */
    INCREMENTAL
  }

  /** A column of a table. */
  public record Column(String name, String type, String comment) {}

  private static final Pattern TABLE_PROJECTION =
      Pattern.compile(
          "(?s)(?:WITH [^\n]+\n)?(?:SELECT \\* FROM \\(\\s+)?"
              + "SELECT\\s+\\*(?: EXCEPT \\(([\\w, ]+)\\))?(?: REPLACE \\([\\w ()]+\\))?(?:,.+)?"
              + "\\sFROM \\$\\{database}\\.(\\w+) FINAL(?: WHERE [^\n]+\\s+UNION ALL\\s.+|\nLEFT ANY JOIN\\s.+)?");
  private static final Pattern EXAMPLE = Pattern.compile("(?m)^-- Call it as (.+)");
  private static final Pattern SUMMARY = Pattern.compile("(?m)\\A-- (.+?)\\.(?: |$)");
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^[ \t]*--.*\n?");
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?s)CREATE (MATERIALIZED )?VIEW \\$\\{database}\\.(\\w+)(.*?)\\sAS *\n(.+?);?");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{database}\\.(\\w+)");

  /** Returns the views of all schemas. Each view follows the views that it reads. */
  public static List<View> all() {
    return inDependencyOrder(
        Schema.all().stream().flatMap(schema -> schema.views().stream()).toList());
  }

  /**
   * Parses a file. Other comment lines than the example are left out, and replace no view.
   *
   * @throws IllegalArgumentException if it has another form, or creates a view of another name
   */
  public static View of(String fileName, String sql) {
    String text = COMMENT_LINE.matcher(sql.replace("\r\n", "\n")).replaceAll("").strip();
    Matcher parts = STATEMENT.matcher(text);
    if (!parts.matches() || text.contains(";\n") || !fileName.equals(parts.group(2) + ".sql")) {
      throw new IllegalArgumentException(
          "views/%s must have one statement: 'CREATE [MATERIALIZED] VIEW ${database}.%s ... AS',"
                  .formatted(fileName, fileName.replace(".sql", ""))
              + " and the query from the next line on");
    }
    Kind kind = parts.group(1) == null ? Kind.PLAIN : Kind.INCREMENTAL;
    Matcher call = EXAMPLE.matcher(sql);
    String example = call.find() ? call.group(1) : "";
    Matcher sentence = SUMMARY.matcher(sql);
    String summary = sentence.find() ? sentence.group(1) : "";
    return new View(parts.group(2), kind, parts.group(3), parts.group(4), example, summary);
  }

  /**
   * Sorts views so that each view follows the views that it reads.
   *
   * @throws IllegalArgumentException if they read each other in a cycle
   */
  public static List<View> inDependencyOrder(Collection<View> views) {
    Map<String, View> pending = new TreeMap<>();
    views.forEach(view -> pending.put(view.name(), view));
    List<View> sorted = new ArrayList<>();
    while (!pending.isEmpty()) {
      List<View> ready =
          pending.values().stream()
              .filter(view -> view.references().stream().noneMatch(pending::containsKey))
              .toList();
      if (ready.isEmpty()) {
        throw new IllegalArgumentException("there is a cycle among the views " + pending.keySet());
      }
      sorted.addAll(ready);
      ready.forEach(view -> pending.remove(view.name()));
    }
    return List.copyOf(sorted);
  }

  /** Returns the tables and views that it reads or writes to. */
  public Set<String> references() {
    Set<String> names = new LinkedHashSet<>();
    REFERENCE.matcher(clauses + " " + select).results().forEach(match -> names.add(match.group(1)));
    return names;
  }

  /** Returns its path in the resources, such as {@code views/v_events.sql}. */
  public String path() {
    return "views/" + name + ".sql";
  }

  /** Returns this view with the columns of its table, if its query selects them with a star. */
  public View withColumnsFrom(Map<String, List<Column>> tables) {
    Matcher projection = TABLE_PROJECTION.matcher(select);
    if (!projection.matches() || !tables.containsKey(projection.group(2))) {
      return this;
    }
    List<String> hidden = List.of(Objects.toString(projection.group(1), "").split(", *", -1));
    String rest = clauses.startsWith("\n(") ? "," + clauses.substring(2) : ")" + clauses;
    StringJoiner columns = new StringJoiner(", ", " (", rest);
    for (Column column : tables.get(projection.group(2))) {
      if (!hidden.contains(column.name())) {
        columns.add(
            "`%s` %s COMMENT %s"
                .formatted(column.name(), column.type(), Literals.of(column.comment())));
      }
    }
    return new View(name, kind, columns.toString(), select, example, summary);
  }

  /** Returns the statement that creates the view, with the placeholder {@code comment}. */
  public String create() {
    return statement(
        kind == Kind.PLAIN
            ? "CREATE VIEW IF NOT EXISTS"
            : "CREATE MATERIALIZED VIEW IF NOT EXISTS");
  }

  /** Returns the statement that replaces a plain view, with the placeholder {@code comment}. */
  public String replace() {
    return statement("CREATE OR REPLACE VIEW");
  }

  private String statement(String command) {
    // Without the parentheses, COMMENT could be read as an alias.
    return "%s ${database}.%s%s AS (\n%s\n) COMMENT ${comment}"
        .formatted(command, name, clauses, select);
  }
}
