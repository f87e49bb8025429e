package dev.hookline.schema.own;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The refreshable materialized views in the database {@code <database>_own}, one for each SQL file
 * of a folder. A view's comment names its file and a checksum, so there is no separate log.
 *
 * <p>A new definition is created under a staging name, and replaces the old table after its first
 * refresh. So a bad file keeps its old table, and a run that was killed can be repeated.
 */
public final class OwnTables {

  private static final String STAGING = "_new_";

  /** A user's copy of a table has the same comment, but another name. */
  private static final String MANAGED_TABLES =
      """
      SELECT name, comment,
          extract(comment, '^Managed by hookline migrate: (.+), checksum [0-9a-f]+$') AS file,
          '.inner_id.' || toString(uuid) IN (SELECT name FROM system.tables WHERE database = {own:String})
              AND name IN (SELECT view FROM system.view_refreshes WHERE database = {own:String} AND exception = '')
              AS healthy
      FROM system.tables
      WHERE database = {own:String} AND endsWith(file, '/' || replaceRegexpOne(name, '^_new_', '') || '.sql')
      ORDER BY name""";

  private record Table(String name, String comment, String file, boolean healthy) {}

  private final ClickHouseClient client;
  private final String database;

  /** Takes a client of Hookline's database. Its timeout also limits each wait for a refresh. */
  public OwnTables(ClickHouseClient client) {
    // Any number that is computed from a column such as org has the type LowCardinality.
    this.client = client.withSettings(Map.of("allow_suspicious_low_cardinality_types", "1"));
    this.database = client.database() + "_own";
  }

  /**
   * Makes the tables match the files, and creates a table again whose last refresh failed. Needs
   * the migration's user. It throws no exception, because own tables must stop nothing else.
   *
   * @return what was done or has failed, one line each; empty if the folder is missing
   */
  public List<String> apply(Path directory) {
    Path folder = directory.toAbsolutePath().normalize();
    List<String> lines = new ArrayList<>();
    if (!Files.isDirectory(folder)) {
      return lines;
    }
    try (Stream<Path> listing = Files.list(folder)) {
      List<Path> entries = listing.sorted().toList();
      List<Table> tables = tables();
      for (Table table : tables) {
        if (table.name().startsWith(STAGING)) {
          drop(table.name());
        } else if (!entries.contains(folder.resolve(table.name() + ".sql"))) {
          lines.add(remove(table, folder, entries.isEmpty()));
        }
      }
      for (Path file : entries) {
        if (file.getFileName().toString().matches("[^.].*\\.sql")) {
          applyFile(file, tables).ifPresent(lines::add);
        }
      }
    } catch (IOException | HooklineException e) {
      lines.add("error: " + folder + ": " + reason(e));
    }
    return lines;
  }

  /**
   * Refreshes each table, and empties a table whose refresh fails. Needs the writer.
   *
   * @return a line for each table that was emptied
   * @throws ClickHouseException if a table can be neither refreshed nor emptied
   */
  public List<String> refresh() {
    List<String> lines = new ArrayList<>();
    for (Table table : tables()) {
      String name = qualified(table.name());
      try {
        execute("SYSTEM REFRESH VIEW " + name);
        execute("SYSTEM WAIT VIEW " + name);
      } catch (ClickHouseException e) {
        execute("SYSTEM CANCEL VIEW " + name);
        execute("TRUNCATE TABLE " + name);
        lines.add("emptied %s, because its refresh failed: %s".formatted(name, reason(e)));
      }
    }
    return lines;
  }

  private String remove(Table table, Path folder, boolean folderIsEmpty) {
    String name = qualified(table.name());
    if (!folder.equals(Path.of(table.file()).getParent())) {
      return "kept %s, which comes from another folder: %s".formatted(name, table.file());
    }
    if (folderIsEmpty) {
      return "kept %s, because the empty folder %s may be a failed mount; to drop the table, add a file such as README.md"
          .formatted(name, folder);
    }
    drop(table.name());
    return "dropped %s, because its file is gone".formatted(name);
  }

  private Optional<String> applyFile(Path file, List<Table> tables) {
    String name = file.getFileName().toString().replaceFirst("\\.sql$", "");
    Optional<Table> old = tables.stream().filter(table -> table.name().equals(name)).findAny();
    try {
      String definition = TableFile.read(file, client).definition();
      String comment =
          "Managed by hookline migrate: %s, checksum %s"
              .formatted(file, ContentHash.of(definition.getBytes(UTF_8)));
      if (old.filter(table -> table.healthy() && table.comment().equals(comment)).isPresent()) {
        return Optional.empty();
      }
      boolean filled =
          install(name, definition + " COMMENT " + Literals.of(comment), old.isPresent());
      return Optional.of(
          (old.isPresent() ? "replaced " : "created ")
              + qualified(name)
              + (filled ? "" : "; its first refresh is still running"));
    } catch (IOException | HooklineException e) {
      return Optional.of("error: " + file + ": " + reason(e));
    }
  }

  /** Returns false if the first refresh has not ended yet. */
  private boolean install(String name, String definition, boolean replace) {
    String staging = qualified(STAGING + name);
    execute("CREATE DATABASE IF NOT EXISTS " + database);
    execute("CREATE MATERIALIZED VIEW " + staging + " " + definition);
    try {
      boolean filled = awaitFirstRefresh(staging);
      // RENAME fails if a table that Hookline did not make has the name.
      String swap = replace ? "EXCHANGE TABLES %s AND %s" : "RENAME TABLE %s TO %s";
      execute(swap.formatted(staging, qualified(name)));
      return filled;
    } finally {
      drop(STAGING + name);
    }
  }

  private boolean awaitFirstRefresh(String view) {
    try {
      execute("SYSTEM WAIT VIEW " + view);
      return true;
    } catch (ClickHouseException e) {
      if (e.isRejected()) {
        throw e;
      }
      return false;
    }
  }

  private List<Table> tables() {
    // Without the grants for own tables, a user sees none and may not read their refreshes.
    Sql exists = Sql.of("SELECT name FROM system.databases WHERE name = {own:String}");
    return client.strings(exists.bind("own", database)).isEmpty()
        ? List.of()
        : client.list(Sql.of(MANAGED_TABLES).bind("own", database), Table.class);
  }

  private void drop(String name) {
    execute("DROP TABLE IF EXISTS " + qualified(name) + " SYNC");
  }

  private String qualified(String name) {
    return database + "." + name;
  }

  private void execute(String statement) {
    client.execute(Sql.of(statement));
  }

  /** Omits what ClickHouse appends: the file's text, all tokens that it accepts, a stack trace. */
  private static String reason(Exception e) {
    if (e instanceof IOException) {
      return "it cannot be read as UTF-8 text: " + e;
    }
    return e.getMessage()
        .replaceFirst("(?s)^.*DB::Exception: ", "")
        .replaceFirst(
            "(?s)[\\s.,:]*(In scope SELECT formatQuery|Expected one of|Stack trace|\\(version).*",
            "")
        .replaceAll("\\s+", " ");
  }
}
