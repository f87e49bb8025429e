package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.TableMigration;
import java.util.List;
import java.util.Optional;

/**
 * Creates and drops the views of typed tables. The comment of a view has a checksum of the
 * definition, and names the file that it came from.
 */
public final class TypedViewInstaller {

  /** Takes a name, a query and a comment. The analyst cannot read the tables below such a view. */
  public static final String CREATE_VIEW =
      "CREATE OR REPLACE VIEW %s DEFINER = hookline_auditor SQL SECURITY DEFINER AS (%s) COMMENT %s";

  /** The start of the comment of {@code NAME_current}, also in 0.5.0. */
  public static final String CURRENT_COMMENT = "Current state of a typed table of Hookline";

  private static final String VIEW_COMMENT = "Typed table of Hookline, revision ";

  private static final String FILE = ", file ";

  private final ClickHouseClient client;
  private final TableMigration migration;

  TypedViewInstaller(TableMigration migration) {
    this.client = migration.client();
    this.migration = migration;
  }

  /** Returns the names of the views that follow an earlier definition, or whose table is gone. */
  public static List<String> outdated(ClickHouseClient client, List<TypedTable> tables) {
    String names =
        """
        SELECT name FROM system.tables WHERE database = currentDatabase() || '_own'
            AND startsWith(comment, {comment:String}) AND NOT has({current:Array(String)}, extract(comment, 'checksum ([0-9a-f]+)'))""";
    List<String> current = tables.stream().map(TypedTable::checksum).toList();
    return client.strings(Sql.of(names).bind("comment", VIEW_COMMENT).bind("current", current));
  }

  /** Returns the names of the tables that have a view. The others are hidden. */
  public static List<String> shown(ClickHouseClient client) {
    String names =
        "SELECT name FROM system.tables WHERE database = currentDatabase() || '_own' AND startsWith(comment, {comment:String})";
    return client.strings(Sql.of(names).bind("comment", VIEW_COMMENT));
  }

  /** Fails if another table has the name of one of the views. */
  void requireFreeNames(TypedTable table) {
    requireFree(table.name(), VIEW_COMMENT, "rename the file");
    if (table.hasKey()) {
      requireFree(
          table.name() + TypedTable.CURRENT,
          CURRENT_COMMENT,
          "rename one of the two, or remove 'key'");
    }
  }

  boolean isInstalled(TypedTable table, String file) {
    return storedComment(table.name()).equals(Optional.of(comment(table, file)));
  }

  /** Returns the file of the views, which is "" for those of 0.5.0; empty if there is no view. */
  Optional<String> file(TypedTable table) {
    return storedComment(table.name())
        .filter(comment -> comment.startsWith(VIEW_COMMENT))
        .map(comment -> comment.contains(FILE) ? comment.split(FILE, 2)[1] : "");
  }

  void install(TypedTable table, String file) {
    migration.execute("CREATE DATABASE IF NOT EXISTS " + client.database() + "_own");
    migration.execute(
        CREATE_VIEW.formatted(
            qualified(table.name()),
            TypedViews.GUARD + TypedViews.events(client.database(), table),
            Literals.of(comment(table, file))));
  }

  /** Replaces a view that an earlier release has created for the same definition. */
  void upgrade(TypedTable table) {
    // The views of 0.4.0 and 0.5.0 name no file, and do not read with the auditor's rights.
    if (storedComment(table.name())
        .filter(comment -> comment.startsWith(VIEW_COMMENT) && !comment.contains(FILE))
        .isPresent()) {
      install(table, "");
    }
    if (stored("as_select", table.name())
        .filter(select -> !select.contains(TypedViews.IGNORED_INDEXES))
        .isPresent()) {
      file(table).filter(file -> isInstalled(table, file)).ifPresent(file -> install(table, file));
    }
  }

  /** Drops the table's view, but no other table that has taken its name. */
  void drop(TypedTable table) {
    if (file(table).isPresent()) {
      migration.execute("DROP VIEW IF EXISTS " + qualified(table.name()));
    }
  }

  String qualified(String name) {
    return client.database() + "_own." + name;
  }

  private void requireFree(String name, String comment, String advice) {
    if (storedComment(name).filter(found -> !found.startsWith(comment)).isPresent()) {
      throw HooklineException.error(qualified(name) + " exists, and is another table; " + advice);
    }
  }

  private static String comment(TypedTable table, String file) {
    return VIEW_COMMENT + table.revision() + ", checksum " + table.checksum() + FILE + file;
  }

  private Optional<String> storedComment(String name) {
    return stored("comment", name);
  }

  private Optional<String> stored(String column, String name) {
    String query =
        "SELECT name, %s AS text FROM system.tables WHERE database = currentDatabase() || '_own'";
    return Optional.ofNullable(migration.readCatalog(query.formatted(column)).get(name));
  }
}
