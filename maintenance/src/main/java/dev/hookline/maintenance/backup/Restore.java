package dev.hookline.maintenance.backup;

import static dev.hookline.contract.SqlQuotes.identifier;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.MergeTreeTable.Column;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.schema.BackupFormat;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.LogEntry;
import dev.hookline.schema.Migration;
import dev.hookline.schema.Schema;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.schema.WorkDatabase.WorkObject;
import dev.hookline.tables.typed.TypedTables;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Restores one backup. Each table is first restored into a staging table, from which the rows that
 * the live table lacks are copied.
 */
final class Restore {

  private static final String COMMAND = "restore";
  private static final Pattern VERSION_COLUMN = Pattern.compile("ReplacingMergeTree\\((\\w+)");

  /** The settings of each {@code INSERT}. */
  private static final String INSERT_SETTINGS =
      """
      SETTINGS max_threads = 1, min_insert_block_size_bytes = 67108864,
          insert_deduplicate = 0""";

  private record Source(String database, String table, boolean hasRows) {
    boolean isMigrationLog() {
      return table.startsWith(Schema.LOG);
    }
  }

  private final ClickHouseClient writer;
  private final BackupLocation location;
  private final Backup backup;
  private final StagingTables staging;
  private final String staged;
  private final String missing;

  Restore(ClickHouseClient writer, BackupLocation location, Backup backup) {
    this.writer = writer.withTimeout(BackupLocation.COPY_TIMEOUT);
    this.location = location;
    this.backup = backup;
    this.staging = StagingTables.ofNewRun(this.writer, COMMAND);
    this.staged = staging.name("staged");
    this.missing = staging.name("missing");
  }

  RestoreResult run(Consumer<String> progress) {
    StagingTables.dropAllRuns(writer, COMMAND);
    BackupFormat format = requireCompatibleSchema();
    Map<String, MergeTreeTable> live = MergeTreeTable.all(writer);
    long added = 0;
    List<String> skipped = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (Source source : sources()) {
      if (source.table().equals(BackupService.STARTED)) {
        notes.addAll(restoreWork(WorkDatabase.nameFor(source.database()), progress));
      }
      progress.accept("restoring " + source.table());
      MergeTreeTable target = live.get(source.table());
      // A migration log is not merged, because the live log describes the live tables.
      if (format.isObsolete(source.table())
          || (target != null && (!source.hasRows() || source.isMigrationLog()))) {
        continue;
      } else if (target != null && !target.replacesDuplicates() && count(target.name()) > 0) {
        skipped.add(target.name());
        continue;
      }
      stage(source);
      if (target == null) {
        added += count(staged);
        adopt(source);
      } else {
        added += addMissingRows(target);
      }
      staging.dropAll();
    }
    format.corrections(writer.database()).forEach(statement -> writer.execute(Sql.of(statement)));
    return new RestoreResult(backup, added, List.copyOf(skipped), notes);
  }

  /**
   * Restores the builder's tables and views that no longer exist. It merges no rows, because a
   * corrected lookup table would get its old rows back.
   *
   * @return a line for each object that it has not restored
   */
  private List<String> restoreWork(String database, Consumer<String> progress) {
    List<Source> sources =
        allSources().stream().filter(one -> one.database().equals(database)).toList();
    String name = WorkDatabase.nameFor(writer.database());
    Restore work = new Restore(writer.withDatabase(name), location, backup);
    List<String> live = WorkDatabase.objects(writer).stream().map(WorkObject::name).toList();
    List<String> notes = new ArrayList<>();
    TableFailures failures = new TableFailures();
    for (Source source : sources) {
      String table = name + "." + source.table();
      progress.accept("restoring " + table);
      if (live.contains(source.table())) {
        notes.add(table + " is not restored, because it exists");
        continue;
      }
      failures.attempt(
          table,
          () -> {
            execute("CREATE DATABASE IF NOT EXISTS " + name);
            StagingTables.dropAllRuns(work.writer, COMMAND);
            work.stage(source);
            work.adopt(source);
          });
    }
    if (!failures.messages().isEmpty()) {
      failures.attempt(name, work.staging::dropAll);
    }
    failures.messages().forEach(failure -> notes.add("warning: could not restore " + failure));
    return notes;
  }

  /** Gives the staging table the name of its source. */
  private void adopt(Source source) {
    if (hasParts()) {
      TableSync.adopt(writer, staged);
      // The forced merge rewrites each part and syncs it to disk, which RESTORE does not do.
      execute("OPTIMIZE TABLE %s FINAL SETTINGS optimize_throw_if_noop = 1".formatted(staged));
      execute(
          "ALTER TABLE %s RESET SETTING max_suspicious_broken_parts, max_suspicious_broken_parts_bytes"
              .formatted(staged));
    }
    execute("RENAME TABLE %s TO %s".formatted(staged, identifier(source.table())));
  }

  private boolean hasParts() {
    String sql =
        "SELECT name FROM system.tables WHERE database = currentDatabase() AND name = {name:String} AND endsWith(engine, 'MergeTree')";
    return !writer.strings(Sql.of(sql).bind("name", staged)).isEmpty();
  }

  /**
   * Restores one table of the backup into the staging table. {@code RESTORE} syncs no file, so a
   * power cut can break every part. The staging table therefore allows any number of broken parts,
   * because ClickHouse would otherwise refuse to start.
   */
  private void stage(Source source) {
    String restore =
        "RESTORE TABLE %s.%s AS %s.%s FROM %s"
            .formatted(
                identifier(source.database()),
                identifier(source.table()),
                identifier(writer.database()),
                staged,
                location.clause(backup));
    location.copy(restore + ", structure_only = 1");
    if (hasParts()) {
      execute(
          "ALTER TABLE %s MODIFY SETTING max_suspicious_broken_parts = %d, max_suspicious_broken_parts_bytes = %d"
              .formatted(staged, Long.MAX_VALUE, Long.MAX_VALUE));
    }
    location.copy(restore + ", allow_different_table_def = 1");
  }

  /**
   * Lists the backup's tables in the order in which they are restored. The tables that record the
   * applied migrations come first. {@code started_backups} comes last, because its rows state that
   * the backup was restored.
   */
  private List<Source> sources() {
    List<Source> all = allSources();
    List<String> work = all.stream().map(one -> WorkDatabase.nameFor(one.database())).toList();
    return all.stream().filter(one -> !work.contains(one.database())).toList();
  }

  private List<Source> allSources() {
    String sql =
        """
        SELECT arrayJoin(extractAll(raw_blob, '<name>metadata/([^/<]+/[^/<]+)[.]sql</name>')) AS path,
            position(raw_blob, concat('<name>data/', path, '/')) > 0 AS has_rows
        FROM %s ORDER BY position(path, '/%s') = 0, endsWith(path, '/started_backups'), path"""
            .formatted(location.files(backup.path() + "/.backup", "RawBLOB"), Schema.LOG);
    List<Source> sources =
        location.read(sql).stream()
            .map(line -> line.split("[/\t]", 3))
            .map(
                fields ->
                    new Source(unescape(fields[0]), unescape(fields[1]), fields[2].equals("1")))
            .toList();
    if (sources.isEmpty()) {
      throw HooklineException.error(
          "the backup " + backup.name() + " is damaged: it lists no table; choose another backup");
    }
    return sources;
  }

  private static String unescape(String fileName) {
    return URLDecoder.decode(fileName, StandardCharsets.UTF_8);
  }

  /**
   * Returns the backup's format. Fails if that is unknown, or has migrations that the database
   * lacks. It changes no live table.
   */
  BackupFormat requireCompatibleSchema() {
    List<LogEntry> log = List.of();
    Set<String> live = MergeTreeTable.all(writer).keySet();
    for (Source source : sources().stream().filter(Source::isMigrationLog).toList()) {
      try {
        stage(source);
        if (source.table().equals(Schema.LOG)) {
          String entries = "SELECT DISTINCT version, name, checksum FROM %s ORDER BY version";
          log = writer.list(Sql.of(entries.formatted(staged)), LogEntry.class);
        }
        if (live.contains(source.table())) {
          requireNoNewerMigration(source.table());
        }
      } finally {
        staging.dropAll();
      }
    }
    BackupFormat format = new BackupFormat(log);
    if (!format.isKnown()) {
      throw HooklineException.error(
          "the backup %s has an unknown format: no release of Hookline has the migrations in its %s table; restore it with the build that made it, or choose another backup"
              .formatted(backup.name(), Schema.LOG));
    }
    return format;
  }

  /** Returns the backup's copy of {@code started_backups}. Changes no live table. */
  Set<String> startedBackups() {
    Set<String> names = new HashSet<>();
    for (Source source : sources()) {
      if (source.table().equals(BackupService.STARTED)) {
        try {
          stage(source);
          names.addAll(execute("SELECT name FROM " + staged));
        } finally {
          staging.dropAll();
        }
      }
    }
    return names;
  }

  private void requireNoNewerMigration(String log) {
    Set<Integer> newer = new HashSet<>(versions(staged));
    versions(log).forEach(newer::remove);
    if (log.equals(Schema.LOG)) {
      newer.removeIf(version -> version < Schema.BASELINE);
      Schema.pipeline().migrations().stream()
          .filter(Migration::needsUsers)
          .forEach(migration -> newer.remove(migration.version()));
    }
    if (!newer.isEmpty()) {
      List<String> names =
          execute("SELECT DISTINCT name FROM %s WHERE has(%s, version)".formatted(staged, newer));
      throw HooklineException.error(
          "the backup %s has migrations that the database lacks: %s; run 'hookline migrate' of the release that made it"
              .formatted(backup.name(), String.join(", ", names)));
    }
  }

  private List<Integer> versions(String log) {
    return writer.list(Sql.of("SELECT version FROM " + identifier(log)), Integer.class);
  }

  /**
   * Copies the staged rows that the live table lacks, one partition at a time, and returns their
   * number. Columns that the backup lacks get their defaults. A live row with the same key and
   * version is kept, because an erasure may have changed it.
   */
  private long addMissingRows(MergeTreeTable target) {
    MergeTreeTable source = Objects.requireNonNull(MergeTreeTable.all(writer).get(staged));
    Map<String, String> typed = TypedTables.restoredValues(writer, staged, target.name());
    List<Column> columns =
        target.columns().stream()
            .filter(column -> source.hasColumn(column.name()) || typed.containsKey(column.name()))
            .toList();
    List<String> values =
        columns.stream().map(column -> typed.getOrDefault(column.name(), column.quoted())).toList();
    String statement =
        target.replacesDuplicates()
            ? """
            INSERT INTO ${missing} (${columns}) SELECT ${values} FROM ${staged} FINAL WHERE _partition_id = {partition:String}
                AND ${key_and_version} NOT IN (SELECT ${key_and_version} FROM ${live} WHERE _partition_id = {partition:String})
                AND NOT (${loaded_again}) ${settings}"""
            : "INSERT INTO ${missing} (${columns}) SELECT ${values} FROM ${staged} WHERE _partition_id = {partition:String} ${settings}";
    // Rows are compared by the backup's key, because a migration may have extended the live key.
    Sql copy =
        Sql.of(statement)
            .with("loaded_again", isLoadedAgain(target))
            .with("missing", missing)
            .with("columns", MergeTreeTable.quote(columns))
            .with("values", String.join(", ", values))
            .with("staged", staged)
            .with("settings", INSERT_SETTINGS)
            .with("live", target.quoted())
            .with("key_and_version", keyAndVersion(source));
    long added = 0;
    Replicas.createLocalTable(writer, missing, target.name());
    for (String partition : partitions(staged)) {
      ClickHouseClient copier = copierOf(source, partition);
      copier.execute(copy.bind("partition", partition));
      added += count(missing);
      publish(target, copier);
      execute("TRUNCATE TABLE %s SETTINGS max_table_size_to_drop = 0".formatted(missing));
    }
    return added;
  }

  /**
   * Returns the condition for an event that a cut-off has deleted, and that was loaded again after
   * the cut-off had ended. The deleted copy would replace the new one, and then be deleted again.
   */
  private String isLoadedAgain(MergeTreeTable target) {
    if (!target.name().equals(FeedPosition.EVENTS)) {
      return "false";
    }
    DeletedRows ended =
        DeletedRows.read(writer).of(Deletion.Kind.BEFORE).where(cutOff -> !cutOff.isStanding());
    return ended.isEmpty()
        ? "false"
        : "%s AND (%s) IN (SELECT %<s FROM %s WHERE _partition_id = {partition:String})"
            .formatted(
                ended.byRule(DeletedRows.Columns.EVENTS), target.sortingKey(), target.quoted());
  }

  /** Returns an SQL expression that is equal for rows of the same key and version. */
  private static String keyAndVersion(MergeTreeTable table) {
    Matcher version = VERSION_COLUMN.matcher(Replicas.localEngine(table.engine()));
    // The values are converted to text, because the hash of a NULL is NULL.
    return "sipHash128(toString(tuple(%s, %s)))"
        .formatted(
            table.sortingKey().isEmpty() ? "0" : table.sortingKey(),
            version.lookingAt() ? version.group(1) : "0");
  }

  /** Returns a client that copies the staged rows of a partition in blocks of a bounded size. */
  private ClickHouseClient copierOf(MergeTreeTable source, String partition) {
    Sql rows =
        Sql.of(staged + " WHERE _partition_id = {partition:String}").bind("partition", partition);
    return source.hasPayloads()
        ? PayloadBlocks.limit(writer, rows)
        : writer.plusSetting("max_block_size", Integer.toString(PayloadBlocks.MAX_ROWS));
  }

  private void publish(MergeTreeTable target, ClickHouseClient copier) {
    if (target.feedsViews()) {
      // Attaches the parts, because an INSERT would fire the materialized views, whose target
      // tables are restored from the backup too.
      Sql attach =
          Sql.of(
              "ALTER TABLE %s ATTACH PARTITION ID {partition:String} FROM %s SETTINGS alter_sync = 2"
                  .formatted(target.quoted(), missing));
      partitions(missing).forEach(partition -> writer.execute(attach.bind("partition", partition)));
    } else {
      // Inserts the rows, because attached rows would keep their old _block_number, by which the
      // worker finds new rows.
      copier.execute(
          Sql.of(
              "INSERT INTO %s SELECT * FROM %s %s"
                  .formatted(target.quoted(), missing, INSERT_SETTINGS)));
    }
  }

  private List<String> partitions(String table) {
    return execute("SELECT DISTINCT _partition_id FROM " + table);
  }

  private long count(String table) {
    return writer.one(Sql.of("SELECT count() FROM " + identifier(table)), Long.class);
  }

  private List<String> execute(String sql) {
    return writer.text(sql, "TSVRaw").lines().toList();
  }
}
