package dev.hookline.maintenance.backup;

import static dev.hookline.maintenance.backup.Table.quote;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One restore. Each table is restored into a staging table, from which the rows that the live table
 * lacks are copied. The staging tables' names are never used again, so a statement of a restore
 * that was killed cannot fill those of the next one.
 */
final class Restore {

  private static final String MIGRATIONS = "schema_migrations";
  private static final String ANY_PREFIX = "restore_[0-9a-f]{12}_";

  /** By default a server refuses to drop over 50 GB. */
  private static final String ANY_SIZE = "SETTINGS max_table_size_to_drop = 0";

  /** Small blocks bound the memory, because a row may have a payload of 1 MiB. */
  private static final String INSERT_SETTINGS =
      "SETTINGS max_threads = 1, max_block_size = 1024, min_insert_block_size_bytes = 67108864,"
          + " async_insert = 0, insert_deduplicate = 0";

  private final ClickHouseClient writer;
  private final Location location;
  private final Backup backup;
  private final String prefix = "restore_" + UUID.randomUUID().toString().substring(24) + "_";
  private final String staged = prefix + "staged";
  private final String missing = prefix + "missing";

  Restore(ClickHouseClient writer, Location location, Backup backup) {
    this.writer = writer.withTimeout(Location.COPY_TIMEOUT);
    this.location = location;
    this.backup = backup;
  }

  RestoreResult run(Consumer<String> progress) {
    drop(ANY_PREFIX);
    Map<String, Table> live = Table.all(writer);
    long added = 0;
    List<String> skipped = new ArrayList<>();
    for (Source source : sources()) {
      progress.accept("restoring " + source.table());
      Table target = live.get(source.table());
      if (target != null && !target.replacesDuplicates() && count(target.name()) > 0) {
        skipped.add(target.name());
        continue;
      }
      location.copy(
          "RESTORE TABLE %s.%s AS %s.%s FROM %s"
              .formatted(
                  quote(source.database()),
                  quote(source.table()),
                  quote(writer.database()),
                  staged,
                  location.clause(backup)));
      if (source.table().equals(MIGRATIONS)) {
        // It is not copied: the live log describes the live tables.
        if (target != null) {
          requireNoNewerSchema();
        }
      } else if (target == null) {
        added += count(staged);
        execute("RENAME TABLE %s TO %s".formatted(staged, quote(source.table())));
      } else {
        added += addMissingRows(target);
      }
      drop(prefix);
    }
    return new RestoreResult(backup, added, List.copyOf(skipped));
  }

  private record Source(String database, String table) {}

  /** Reads the tables from the backup's index. The last one marks the restore as complete. */
  private List<Source> sources() {
    String sql =
        """
        SELECT arrayJoin(extractAll(raw_blob, '<name>metadata/([^/<]+/[^/<]+)[.]sql</name>')) AS path
        FROM %s ORDER BY NOT endsWith(path, '/%s'), endsWith(path, '/%s'), path"""
            .formatted(
                location.files(backup.path() + "/.backup", "RawBLOB"), MIGRATIONS, Backups.STARTED);
    List<Source> sources =
        location.read(sql).stream()
            .map(path -> path.split("/", 2))
            .map(names -> new Source(unescape(names[0]), unescape(names[1])))
            .toList();
    if (sources.isEmpty()) {
      throw HooklineException.error(
          "the backup " + backup.name() + " is damaged: it lists no table; choose another one");
    }
    return sources;
  }

  private static String unescape(String fileName) {
    return URLDecoder.decode(fileName, StandardCharsets.UTF_8);
  }

  private void requireNoNewerSchema() {
    List<String> unknown =
        execute(
            "SELECT DISTINCT name FROM %s WHERE version NOT IN (SELECT version FROM %s)"
                .formatted(staged, MIGRATIONS));
    if (!unknown.isEmpty()) {
      drop(prefix);
      throw HooklineException.error(
          "the backup %s has migrations that the database lacks: %s; run 'hookline migrate' of the release that made it"
              .formatted(backup.name(), String.join(", ", unknown)));
    }
  }

  /**
   * Copies one partition at a time. Columns that the backup lacks get their defaults. A row of the
   * same key and version stays as it is in the live table, where it may have been erased.
   */
  private long addMissingRows(Table target) {
    Table source = Objects.requireNonNull(Table.all(writer).get(staged), "the staging table");
    String columns =
        target.columns().stream()
            .filter(source.columns()::contains)
            .map(Table::quote)
            .collect(Collectors.joining(", "));
    String name = quote(target.name());
    long added = 0;
    Replicas.createLocalTable(writer, missing, target.name());
    for (String partition : partitions(staged)) {
      String inPartition = "_partition_id = '" + partition + "'";
      String rows = "SELECT %s FROM %s".formatted(columns, staged);
      rows +=
          target.replacesDuplicates()
              ? " FINAL WHERE %1$s AND %2$s NOT IN (SELECT %2$s FROM %3$s WHERE %1$s)"
                  .formatted(inPartition, target.identity(), name)
              : " WHERE " + inPartition;
      execute("INSERT INTO %s (%s) %s %s".formatted(missing, columns, rows, INSERT_SETTINGS));
      added += count(missing);
      publish(target);
      execute("TRUNCATE TABLE " + missing + " " + ANY_SIZE);
    }
    return added;
  }

  private void publish(Table target) {
    String name = quote(target.name());
    if (target.feedsViews()) {
      // An INSERT would fire the views, whose own tables are in the backup, too.
      for (String partition : partitions(missing)) {
        execute(
            "ALTER TABLE %s ATTACH PARTITION ID '%s' FROM %s SETTINGS alter_sync = 2"
                .formatted(name, partition, missing));
      }
    } else {
      // Attached rows would keep their _block_number, by which the worker finds new rows.
      execute("INSERT INTO %s SELECT * FROM %s %s".formatted(name, missing, INSERT_SETTINGS));
    }
  }

  private List<String> partitions(String table) {
    return execute("SELECT DISTINCT _partition_id FROM " + table);
  }

  private long count(String table) {
    return Long.parseLong(execute("SELECT count() FROM " + quote(table)).get(0));
  }

  private void drop(String pattern) {
    execute(
            "SELECT name FROM system.tables WHERE database = currentDatabase() AND match(name, '^%s')"
                .formatted(pattern))
        .forEach(name -> execute("DROP TABLE IF EXISTS " + name + " SYNC " + ANY_SIZE));
  }

  private List<String> execute(String sql) {
    return writer.text(sql, "TSVRaw").lines().toList();
  }
}
