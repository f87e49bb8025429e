package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.config.Settings;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.BackupConfig;
import dev.hookline.maintenance.backup.BackupService;
import dev.hookline.maintenance.rebuild.Rebuild;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.UserTableMigrator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on a server that syncs no table by itself, like a user's own. */
class TableSyncIT {
  private static final Sql UNSYNCED =
      Sql.of(
          """
          SELECT name FROM system.tables
          WHERE startsWith(database, currentDatabase()) AND endsWith(engine, 'MergeTree')
              AND engine_full NOT LIKE '%fsync_after_insert = 1%fsync_part_directory = 1%min_rows_to_fsync_after_merge = 1%'""");

  @TempDir private static Path home;
  private static MigratedDatabase database;
  private static ClickHouseClient admin;
  private static BackupService backups;
  private static Backup unsyncedBackup;

  @BeforeAll
  static void existingTablesAreReportedUntilTheyAreSynced() {
    database = MigratedDatabase.withRealGrants(home, /* sync= */ false);
    EmbeddedClickHouse server = database.server();
    String password = server.passwordOf(Password.MIGRATION);
    admin =
        new ClickHouseClient(
            database.url(), MigrationSettings.MIGRATION, password, database.name());
    database.run("CREATE TABLE `my notes` ENGINE = MergeTree ORDER BY id AS SELECT 7 AS id");
    backups =
        new BackupService(
            database.writer(),
            Settings.of(BackupConfig.class, Map.of("to", server.backupLocation())));
    unsyncedBackup = backups.create(true);
    ClickHouseClient auditor = database.as(Password.AUDITOR);
    assertThat(SyncProbe.checkTables(auditor).orElseThrow()).contains("'hookline migrate'");
    assertThat(TableSync.settingsClause(admin)).as("while syncing is off").isEmpty();

    assertThat(TableSync.apply(admin)).isPositive();

    assertThat(admin.strings(UNSYNCED)).isEmpty();
    assertThat(SyncProbe.checkTables(auditor)).isEmpty();
    assertThat(TableSync.apply(admin)).isZero();
  }

  @AfterAll
  static void stop() {
    database.server().close();
  }

  @Test
  void theUsersTablesSync(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("orders.yaml"),
        "source: github\nkey: [id]\ncolumns: {id: {path: id, type: String}}");
    Files.writeString(
        folder.resolve("totals.sql"), "-- every: 1h\nSELECT count() AS events FROM v_events");
    List<String> report = new ArrayList<>();

    assertThat(new UserTableMigrator(admin, report::add).apply(folder, ""))
        .as("%s", report)
        .isTrue();

    assertThat(report)
        .contains("created hookline_own.orders_current", "created hookline_own.totals");
    assertThat(admin.strings(UNSYNCED)).isEmpty();
  }

  @Test
  void theStagingTablesOfARebuildSync() throws Exception {
    List<String> staging = new ArrayList<>();
    Sql names = Sql.of("SELECT name FROM system.tables WHERE startsWith(name, 'rebuild_')");

    Rebuild.run(
        database.writer(),
        () -> {},
        step -> {
          staging.addAll(admin.strings(names));
          assertThat(admin.strings(UNSYNCED)).noneMatch(staging::contains);
        });

    assertThat(staging).isNotEmpty();
  }

  @Test
  void aTableFromAnUnsyncedBackupSyncs() {
    database.run("DROP TABLE `my notes` SYNC");

    backups.restore(unsyncedBackup, step -> {});

    assertThat(admin.strings(Sql.of("SELECT toString(id) FROM `my notes`"))).containsExactly("7");
    assertThat(admin.strings(UNSYNCED)).doesNotContain("my notes");
  }
}
