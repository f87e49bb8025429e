package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Migrations on a server with or without support for CREATE USER. */
abstract class MigratorContract {

  protected static final Migration LOG = Schema.pipeline().migrations().get(0);
  protected static final Migration TABLE =
      Migration.of(
          "V102__a.sql", "CREATE TABLE IF NOT EXISTS ${database}.a (x Int8) ENGINE = Memory;");
  private static final Migration LATER =
      Migration.of(
          "V103__b.sql", "CREATE TABLE IF NOT EXISTS ${database}.b (x Int8) ENGINE = Memory;");

  private ScratchDatabase database;

  /** The server that the class runs on. */
  protected abstract ClickHouseServer clickHouse();

  /** Whether the server supports CREATE USER. */
  protected abstract boolean hasUsers();

  private List<String> files() {
    return Schema.all().stream()
        .flatMap(schema -> schema.migrations().stream())
        .filter(migration -> hasUsers() || !migration.needsUsers())
        .map(Migration::fileName)
        .toList();
  }

  /** The database of the running test. */
  protected final ScratchDatabase database() {
    return database;
  }

  @BeforeEach
  void createDatabaseName() {
    database = new ScratchDatabase(clickHouse());
  }

  @AfterEach
  void drop() {
    database.close();
  }

  @Test
  void migratingIsIdempotent() {
    MigrationReport first = new Migrator(database.settings()).migrate();
    List<String> recorded = recorded();
    MigrationReport second = new Migrator(database.settings()).migrate();

    assertThat(first.applied()).isEqualTo(files());
    assertThat(first.appliedViews()).hasSameSizeAs(View.all());
    assertThat(second.applied()).isEmpty();
    assertThat(second.appliedViews()).isEmpty();
    assertThat(first.isNewDatabase()).isTrue();
    assertThat(second.isNewDatabase()).isFalse();
    assertThat(recorded()).isEqualTo(recorded).hasSize(first.applied().size());
  }

  @Test
  void theLogRecordsVersionNameAndChecksum() {
    database.migrate(List.of(LOG, TABLE));
    assertThat(recorded())
        .containsExactly("101 schema_migrations " + LOG.checksum(), "102 a " + TABLE.checksum());
  }

  @Test
  void aChangedMigrationIsRejectedWithBothChecksums() {
    database.migrate(List.of(LOG, TABLE));
    Migration changed = Migration.of("V102__a.sql", TABLE.sql() + "-- a word\n");

    assertThatThrownBy(() -> database.migrate(List.of(LOG, changed, LATER)))
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("V102__a.sql was changed")
        .hasMessageContaining(TABLE.checksum())
        .hasMessageContaining(changed.checksum())
        .hasMessageContaining("new migration");
    assertThat(tables()).as("nothing else was applied").doesNotContain("b");
  }

  @Test
  void anOutOfOrderMigrationIsRejected() {
    database.migrate(List.of(LOG, LATER));
    assertThatThrownBy(() -> database.migrate(List.of(LOG, TABLE, LATER)))
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("V102__a.sql")
        .hasMessageContaining("already at version 103");
    assertThat(tables()).doesNotContain("a");
  }

  @Test
  void aDatabaseOfANewerReleaseIsRejected() {
    database.migrate(List.of(LOG, TABLE, LATER));
    assertThatThrownBy(() -> database.migrate(List.of(LOG, TABLE)))
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("was migrated by a newer release: it has migration 103 (b)");
  }

  @Test
  void aPartlyAppliedMigrationRunsAgainFromItsStart() {
    String first = "CREATE TABLE IF NOT EXISTS ${database}.half (x Int8) ENGINE = Memory;\n";
    Migration failing = Migration.of("V102__two.sql", first + "SELECT throwIf(1, 'died here');");
    assertThatThrownBy(() -> database.migrate(List.of(LOG, failing)))
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("V102__two.sql, statement 2")
        .hasMessageContaining("died here");
    assertThat(tables()).contains("half");
    assertThat(recorded()).hasSize(1);

    Migration repaired = Migration.of("V102__two.sql", first + TABLE.sql());
    assertThat(database.migrate(List.of(LOG, repaired)).applied()).containsExactly("V102__two.sql");
    assertThat(tables()).contains("half", "a");
  }

  @Test
  void concurrentMigratorsRecordEachFileOnce() throws Exception {
    ExecutorService runners = Executors.newFixedThreadPool(3);
    try {
      Callable<MigrationReport> run = () -> new Migrator(database.settings()).migrate();
      List<Future<MigrationReport>> reports = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        reports.add(runners.submit(run));
      }
      for (Future<MigrationReport> report : reports) {
        MigrationReport done = report.get(5, TimeUnit.MINUTES);
        assertThat(done.applied()).isSubsetOf(files());
      }
    } finally {
      runners.shutdownNow();
    }
    assertThat(recorded()).hasSize(files().size());
    MigrationReport again = new Migrator(database.settings()).migrate();
    assertThat(again.applied()).isEmpty();
    assertThat(again.appliedViews()).isEmpty();
  }

  @Test
  void twoDifferentRecordsOfOneVersionAreRejected() {
    database.migrate(List.of(LOG, TABLE));
    database.run("INSERT INTO DB.schema_migrations VALUES (102, 'other', 'abc', now64(3))");
    assertThatThrownBy(() -> database.migrate(List.of(LOG, TABLE)))
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("as other")
        .hasMessageContaining("abc")
        .hasMessageContaining(TABLE.checksum());
  }

  @Test
  void theErrorNamesAnUnreachableServer() {
    MigrationSettings unreachable =
        MigrationSettings.of(URI.create("http://127.0.0.1:1"), "w", "p", "q");
    assertThatThrownBy(() -> new Migrator(unreachable).migrate())
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("ClickHouse at http://127.0.0.1:1 does not respond");
  }

  /** On a busy machine reading the log may time out first, so the migration is retried. */
  @Test
  void aStatementThatTakesTooLongFailsTheMigration() {
    MigrationSettings all = database.settings();
    MigrationSettings shortTimeout =
        new MigrationSettings(
            all.endpoint(),
            all.user(),
            all.password(),
            all.database(),
            all.jobPassword(),
            all.writerPassword(),
            all.auditorPassword(),
            all.analystPassword(),
            Duration.ofMillis(700),
            "");
    Migration slow = Migration.of("V102__slow.sql", "SELECT sleepEachRow(1) FROM numbers(3);");
    database.migrate(List.of(LOG));
    Migrator migrator = ScratchDatabase.migrator(shortTimeout, List.of(LOG, slow), List.of());
    await("the timeout of the slow statement")
        .atMost(Duration.ofMinutes(5))
        .untilAsserted(
            () ->
                assertThatThrownBy(migrator::migrate)
                    .isInstanceOf(MigrationException.class)
                    .hasMessageContaining("V102__slow.sql"));
    assertThat(recorded()).as("recorded migrations").hasSize(1);
  }

  @Test
  void aWrongPasswordIsReportedWithTheUser() {
    MigrationSettings wrong =
        MigrationSettings.of(
            database.settings().endpoint(), MigrationSettings.WRITER, "not-it", "q");
    assertThatThrownBy(() -> new Migrator(wrong).migrate())
        .isInstanceOf(MigrationException.class)
        .hasMessageContaining("as user hookline_writer")
        .hasMessageNotContaining("not-it");
  }

  protected final List<String> recorded() {
    return database.rows(
        "SELECT DISTINCT version, name, checksum FROM merge('DB', '^schema_migrations') ORDER BY version");
  }

  private List<String> tables() {
    return database.rows("SELECT name FROM system.tables WHERE database = 'DB'");
  }
}
