package dev.hookline.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Durations;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableFile;
import dev.hookline.tables.typed.TypedTableMigrator;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The refreshable materialized views in the database {@code <database>_own}, one for each SQL file
 * of a folder. A view's comment names its file and a checksum, so there is no separate log.
 *
 * <p>A new definition gets the prefix {@code _new_}, and replaces the old table after its first
 * refresh. So a bad file keeps its old table, and a run that was killed can be repeated.
 *
 * <p>The YAML files of the folder go to {@link TypedTableMigrator} first, because a query may read
 * them.
 */
public final class DerivedTableService {

  private static final int MAX_FILE_BYTES = 32 * 1024;
  private static final String NAME = "[a-z][a-z0-9_]{0,63}";
  private static final Pattern YAML_FILE = Pattern.compile("([^.].*)\\.ya?ml");
  private static final Pattern EVERY =
      Pattern.compile("(?m)^\\s*--\\s*every:\\s*([1-9]\\d{0,2} ?(?:s|min|h|d))\\s*$");

  /** A user's copy of a table has the same comment, but another name. */
  private static final String MANAGED_TABLES =
      """
      SELECT name, comment, extract(comment, '^Managed by hookline migrate: (.+), checksum') AS file,
          '.inner_id.' || toString(uuid) IN (SELECT name FROM system.tables WHERE database = {own:String})
          AND name IN (SELECT view FROM system.view_refreshes WHERE database = {own:String} AND exception = '') AS healthy
      FROM system.tables
      WHERE database = {own:String} AND endsWith(file, '/' || replaceRegexpOne(name, '^_new_', '') || '.sql')""";

  private record Table(String name, String comment, String file, boolean healthy) {}

  private final ClickHouseClient client;
  private final String database;
  private final Consumer<String> report;
  private boolean hasFailed;

  /**
   * Takes a client of Hookline's database, whose timeout also limits each wait for a refresh.
   *
   * @param report gets a line for each table that has changed, and for each error
   */
  public DerivedTableService(ClickHouseClient client, Consumer<String> report) {
    // Any number that is computed from a column such as org has the type LowCardinality.
    this.client = client.withSettings(Map.of("allow_suspicious_low_cardinality_types", "1"));
    this.database = client.database() + "_own";
    this.report = report;
  }

  /**
   * Makes the tables match the files, and replaces each table whose last refresh failed. Needs the
   * migration's user. It throws no exception, because derived tables must stop nothing else.
   *
   * @param cluster on which the typed tables are replicated; empty for one server
   * @return false if it has reported an error
   */
  public boolean apply(Path directory, String cluster) {
    hasFailed = false;
    Path folder = directory.toAbsolutePath().normalize();
    TypedTableMigrator typedTables = new TypedTableMigrator(client, cluster, report);
    try {
      typedTables.upgrade();
      if (Files.isDirectory(folder)) {
        applyFolder(folder, typedTables);
      }
    } catch (IOException | HooklineException e) {
      reportError(folder + ": " + reason(e));
    }
    return !hasFailed;
  }

  private void applyFolder(Path folder, TypedTableMigrator typedTables) throws IOException {
    try (Stream<Path> listing = Files.list(folder)) {
      List<Path> entries = listing.sorted().toList();
      List<Table> tables = tables();
      tables.forEach(table -> dropIfObsolete(table, folder, entries));
      applyTypedTables(entries, typedTables);
      entries.stream()
          .filter(file -> file.getFileName().toString().matches("[^.].*\\.sql"))
          .forEach(file -> applyFile(file, tables));
    }
  }

  /**
   * Starts a refresh of each table whose last refresh is dated in the future. ClickHouse would
   * otherwise not refresh it until its clock has reached that time again. Runs as the writer.
   */
  public void resumeSchedules() {
    if (!hasDatabase()) {
      return;
    }
    Sql stalled =
        Sql.of(
            "SELECT view FROM system.view_refreshes WHERE database = {own:String} AND last_success_time > now() + 1");
    List<String> names = client.strings(stalled.bind("own", database));
    for (Table table : tables()) {
      if (names.contains(table.name())) {
        execute("SYSTEM REFRESH VIEW " + database + "." + table.name());
        report.accept("refreshing " + table.name() + ", because ClickHouse's clock was set back");
      }
    }
  }

  private void dropIfObsolete(Table table, Path folder, List<Path> entries) {
    if (entries.contains(folder.resolve(table.name() + ".sql"))) {
      return;
    }
    String name = database + "." + table.name();
    if (!table.name().startsWith("_new_") && !folder.equals(Path.of(table.file()).getParent())) {
      report.accept("kept " + name + ", which comes from another folder: " + table.file());
    } else if (entries.isEmpty()) {
      report.accept("kept " + name + ": the folder is empty, like a failed mount; add a README");
    } else {
      execute("DROP TABLE IF EXISTS " + name + " SYNC");
      report.accept("dropped " + name + ", which has no file");
    }
  }

  private void applyTypedTables(List<Path> entries, TypedTableMigrator migrator) {
    Set<String> names = new HashSet<>();
    for (Path file : entries) {
      Matcher yaml = YAML_FILE.matcher(file.getFileName().toString());
      // A redirection such as "table draft > NAME.yaml" leaves an empty file if its command fails.
      if (!yaml.matches() || (Files.isRegularFile(file) && file.toFile().length() == 0)) {
        continue;
      }
      String name = yaml.group(1);
      try {
        require(name.matches(NAME), "the name must match " + NAME);
        require(names.add(name), "another file has the same name; rename it");
        migrator.apply(name, Settings.load(file, TypedTableFile.class, Map.of()));
      } catch (SettingException e) {
        // Within braces, YAML ends a value at its first comma or bracket.
        boolean mayBeSplit = e.isMalformed();
        reportError(e.getMessage() + (mayBeSplit ? " (quote a value that has , or [)" : ""));
      } catch (HooklineException e) {
        reportError(file + ": " + reason(e));
      }
    }
    TypedTables.list(client).stream()
        .filter(table -> !names.contains(table.name()))
        .forEach(migrator::keep);
  }

  private void applyFile(Path file, List<Table> tables) {
    String name = file.getFileName().toString().replaceFirst("\\.sql$", "");
    Table old = tables.stream().filter(table -> table.name().equals(name)).findAny().orElse(null);
    try {
      require(name.matches(NAME), "the name must match " + NAME);
      String definition = definition(file);
      String checksum = ContentHash.of(definition.getBytes(UTF_8));
      String comment = "Managed by hookline migrate: " + file + ", checksum " + checksum;
      if (old == null || !old.healthy() || !old.comment().equals(comment)) {
        install(name, definition + " COMMENT " + Literals.of(comment), old != null);
      }
    } catch (IOException | HooklineException e) {
      reportError(file + ": " + reason(e));
    }
  }

  /** Returns the part of CREATE MATERIALIZED VIEW between the name and the comment. */
  private String definition(Path file) throws IOException {
    require(Files.size(file) <= MAX_FILE_BYTES, "it is over 32 KiB; shorten it");
    String text = Files.readString(file).replace("\uFEFF", "");
    Matcher every = EVERY.matcher(text);
    require(every.find(), "'every' must be 1 to 999 s, min, h or d; write '-- every: 5min'");
    // ClickHouse prints one statement with balanced brackets, which cannot end the view's query.
    Sql format = Sql.of("SELECT formatQuery({text:String})").bind("text", text);
    String select = client.one(format, String.class);
    require(select.matches("(?s)[(\\s]*(SELECT|WITH)\\b.*"), "the statement must be a SELECT");
    String withoutTypedTables = select;
    for (TypedTable typed : TypedTables.list(client)) {
      withoutTypedTables =
          withoutTypedTables.replaceAll(
              database
                  + "\\."
                  + typed.name()
                  + (typed.state().key().isEmpty() ? "" : "(_current)?")
                  + "\\b",
              "");
    }
    // After an erasure, the other table could be refreshed later than this table.
    require(
        !withoutTypedTables.contains(database) && !select.matches("(?s).*\\bmerge\\(.*"),
        "it must not read a derived table, or use merge(); read the views or a typed table");
    return """
        REFRESH EVERY %d SECOND ENGINE = MergeTree ORDER BY tuple()
        DEFINER = hookline_tables SQL SECURITY DEFINER AS (%s)"""
        .formatted(Durations.parse(every.group(1)).toSeconds(), select);
  }

  private void install(String name, String definition, boolean replace) {
    String table = database + "." + name;
    String staging = database + "._new_" + name;
    execute("CREATE DATABASE IF NOT EXISTS " + database);
    execute("CREATE MATERIALIZED VIEW " + staging + " " + definition);
    try {
      String note = awaitRefresh(staging) ? "" : "; its first refresh is still running";
      // RENAME fails if a table that Hookline did not make has the name.
      String swap = replace ? "EXCHANGE TABLES %s AND %s" : "RENAME TABLE %s TO %s";
      execute(swap.formatted(staging, table));
      report.accept((replace ? "replaced " : "created ") + table + note);
    } finally {
      execute("DROP TABLE IF EXISTS " + staging + " SYNC");
    }
  }

  private boolean awaitRefresh(String view) {
    try {
      execute("SYSTEM WAIT VIEW " + view);
      return true;
    } catch (ClickHouseException e) {
      require(!e.isRejected(), e.getMessage());
      return false;
    }
  }

  private List<Table> tables() {
    return hasDatabase()
        ? client.list(Sql.of(MANAGED_TABLES).bind("own", database), Table.class)
        : List.of();
  }

  /** Without the grants for derived tables, a user sees none and may not read their refreshes. */
  private boolean hasDatabase() {
    Sql exists = Sql.of("SELECT name FROM system.databases WHERE name = {own:String}");
    return !client.strings(exists.bind("own", database)).isEmpty();
  }

  private void reportError(String error) {
    hasFailed = true;
    report.accept("error: " + error);
  }

  private void execute(String statement) {
    client.execute(Sql.of(statement));
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw HooklineException.error(problem);
    }
  }

  /** Omits what ClickHouse appends: the file's text, all tokens that it accepts, its version. */
  private static String reason(Exception e) {
    return (e instanceof IOException ? "it cannot be read as UTF-8 text: " + e : e.getMessage())
        .replaceAll("\\s+", " ")
        .replaceFirst("^.*DB::Exception: ", "")
        .replaceFirst("[ .,:]*(In scope SELECT formatQuery|Expected one of|\\(version).*", "");
  }
}
