package dev.hookline.maintenance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import dev.hookline.testsupport.proxy.ClickHouseProxy.Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests backups on the embedded ClickHouse as {@code hookline up} starts it: in its sandbox, and
 * with the writer's grants.
 */
class BackupIT {
  private static final String BUCKET = "http://127.0.0.1:1/bucket";

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir static Path home;
  private static MigratedDatabase database;
  private static EmbeddedClickHouse server;
  private static ClickHouseClient writer;

  private Path folder;
  private BackupService backups;

  @BeforeAll
  static void start() {
    database = MigratedDatabase.withRealGrants(home, /* sync= */ true);
    server = database.server();
    writer = database.writer();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void useAnEmptyFolder(TestInfo test) {
    folder = Path.of(server.backupLocation(), test.getTestMethod().orElseThrow().getName());
    backups = backups(Map.of("to", folder.toString()));
    deleteEvents();
    run("TRUNCATE TABLE intact_backups");
  }

  @Test
  void bringsEverythingBackAfterATotalLoss() throws IOException {
    run("CREATE TABLE `my notes` ENGINE = MergeTree ORDER BY id AS SELECT 7 AS id");
    run("CREATE TABLE no_notes (id UInt8) ENGINE = MergeTree ORDER BY id");
    run("INSERT INTO accounts (org, source, account_id) VALUES ('acme', 'github', '1')");
    insertEvents(0, 3000);
    Backup full = backups.create(false);
    insertEvents(3000, 10);
    CompletableFuture<Backup> running = CompletableFuture.supplyAsync(() -> backups.create(false));
    for (int next = 3010; !running.isDone() && next < 3200; next += 10) {
      insertEvents(next, 10);
    }
    Backup incremental = running.join();
    assertThat(incremental.base()).isEqualTo(full.name());
    assertThat(bytes(incremental)).isLessThan(bytes(full));

    server.close();
    FileTree.delete(home.resolve("clickhouse"));
    start();
    backups = backups(Map.of("to", folder.toString()));

    assertThat(backups.list()).containsExactly(full, incremental);
    assertThatThrownBy(() -> backups.createIfDue(Duration.ZERO))
        .as("an empty database must not become the latest backup")
        .hasMessageContaining("recover --backup latest");
    backups.restore(backups.find(BackupService.LATEST), step -> {});
    assertThat(
            run(
                "SELECT count(), uniqExact(event_id) FROM normalized_events WHERE toUInt32(event_id) < 3010"))
        .isEqualTo("3010\t3010");
    assertThat(run("SELECT account_id FROM accounts")).isEqualTo("1");
    assertThat(run("SELECT id FROM `my notes`")).isEqualTo("7");
    assertThat(run("SELECT min(level) FROM system.parts WHERE table = 'my notes' AND active"))
        .as("only a merge syncs a restored part")
        .isEqualTo("1");
    assertThat(run("SHOW CREATE no_notes")).doesNotContain("broken_parts");
    assertThat(backups.restore(incremental, step -> {}))
        .isEqualTo(new RestoreResult(incremental, 0, List.of("my notes"), List.of()));
    assertThat(backups.create(false).base()).isEqualTo(full.name());
  }

  @Test
  void addsOnlyWhatTheDatabaseLacksAlsoAfterAnInterruption() {
    insertEvents(0, 100);
    insertEvents(100, 100);
    Backup backup = backups.create(false);
    run(
        "ALTER TABLE normalized_events (DELETE WHERE toUInt32(event_id) >= 150), (UPDATE payload = NULL WHERE event_id = '1') SETTINGS mutations_sync = 1");
    insertEvents(200, 100);
    run("CREATE TABLE restore_0123456789ab_staged AS accounts ENGINE = Memory");

    assertThatThrownBy(
            () ->
                backups.restore(
                    backup,
                    step -> {
                      if (step.equals("restoring commits")) {
                        throw new CancellationException();
                      }
                    }))
        .isInstanceOf(CancellationException.class);
    assertThat(backups.restore(backup, step -> {}).addedRows()).isEqualTo(50);

    assertThat(run("SELECT count(), count(payload) FROM normalized_events")).isEqualTo("300\t299");
    assertThat(run("SELECT sum(events) FROM v_events_by_hour")).isEqualTo("300");
    assertThat(run("SHOW TABLES LIKE 'restore%'")).isEmpty();
  }

  @Test
  void restoresAnOlderSchemaAndRejectsANewerOne() {
    insertEvents(0, 10);
    Backup older = backups.create(false);
    run("INSERT INTO schema_migrations (version, name) VALUES (999, 'future')");
    Backup newer = backups.create(false);
    run("ALTER TABLE schema_migrations DELETE WHERE version = 999 SETTINGS mutations_sync = 1");
    deleteEvents();
    run("ALTER TABLE normalized_events ADD COLUMN added UInt8 DEFAULT 2 FIRST");

    assertThatThrownBy(() -> backups.restore(newer, step -> {})).hasMessageContaining("future");
    assertThat(run("SELECT count() FROM normalized_events")).isEqualTo("0");
    backups.restore(older, step -> {});
    assertThat(run("SELECT sum(added) FROM normalized_events")).isEqualTo("20");
    run("ALTER TABLE normalized_events DROP COLUMN added");
  }

  @Test
  void restoresOnceIntoATableWhoseKeyHasGrown() {
    run("CREATE TABLE grown (at UInt8) ENGINE = ReplacingMergeTree(at) ORDER BY tuple()");
    run("INSERT INTO grown VALUES (7)");
    Backup older = backups.create(false);
    run("TRUNCATE TABLE grown");
    run("ALTER TABLE grown ADD COLUMN org String FIRST, MODIFY ORDER BY org");

    backups.restore(older, step -> {});
    backups.restore(older, step -> {});

    assertThat(run("SELECT sum(at) FROM grown")).isEqualTo("7");
    run("DROP TABLE grown SYNC");
  }

  @Test
  void ignoresABackupThatDiedAndThoseThatNeedIt() throws IOException {
    Backup good = backups.create(false);
    Backup dead = backups.create(true);
    Backup orphan = backups.create(false);
    assertThat(backups.list()).containsExactly(good, dead, orphan);

    // After a power cut before the sync, the files may be empty.
    Path unsynced = Files.createFile(folder.resolve(dead.path()).resolve(".unsynced"));
    assertThat(backups.list()).containsExactly(good);
    Files.delete(unsynced);

    // Simulates a ClickHouse that was killed while it wrote the index, and then before it did.
    Files.writeString(folder.resolve(dead.path()).resolve(".lock"), "a UUID");
    assertThat(backups.list()).containsExactly(good);
    Files.delete(folder.resolve(dead.path()).resolve(".backup"));
    assertThat(backups.list()).containsExactly(good);

    assertThatThrownBy(() -> backups.find(dead.name())).hasMessageContaining("no complete backup");
    assertThat(backups.create(false).base()).isEqualTo(good.name());
  }

  @Test
  void waitsForTheBackupOfAnotherWorkerAndRepeatsItAfterACrash() {
    insertEvents(0, 3000);
    Path slow = folder.resolve("20200101T000000.000Z/20200101T000000.000Z");
    run(
        "BACKUP TABLE normalized_events TO File('%s') SETTINGS id = 'hookline-hookline-999', max_backup_bandwidth = 1000 ASYNC"
            .formatted(slow));
    await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(slow.resolve(".lock")));

    assertThat(backups.createIfDue(DAY)).isEmpty();
    assertThatThrownBy(() -> backups.create(true)).hasMessageContaining("another backup");

    server.kill();
    server.restart();
    assertThat(backups.list()).isEmpty();
    assertThat(backups.createIfDue(DAY).map(Backup::isFull)).contains(true);
    assertThat(backups(Map.of("to", folder.toString())).createIfDue(DAY)).isEmpty();
  }

  @Test
  void aBackupInTheFutureNeitherDelaysNorHidesTheNextBackup() throws IOException {
    fullBackupIn(Duration.ofDays(2));

    Backup next = backups.createIfDue(DAY).orElseThrow();

    assertThat(backups.find(BackupService.LATEST)).isEqualTo(next);
    assertThat(backups.createIfDue(DAY)).isEmpty();
  }

  @Test
  void theLateBackupOfAPausedWorkerIsRefusedAndHidesNoOther() throws IOException {
    insertEvents(0, 1);
    List<Backup> ofOtherWorker = new ArrayList<>();
    try (ClickHouseProxy proxy = new ClickHouseProxy(server.httpUrl())) {
      proxy.beforeRequest(
          sql -> {
            if (sql.contains("BACKUP TABLE")) {
              ofOtherWorker.add(backups.createIfDue(DAY).orElseThrow());
            }
          });
      BackupService paused =
          new BackupService(
              database.as(Password.WRITER, proxy.address()),
              Settings.of(BackupConfig.class, Map.of("to", folder.toString())));

      assertThatThrownBy(() -> paused.createIfDue(DAY)).hasMessageContaining("with the same ID");
    }

    assertThat(backups.list()).hasSize(1).isEqualTo(ofOtherWorker);
    assertThat(backups.create(false).base()).isEqualTo(ofOtherWorker.get(0).name());
  }

  @Test
  void theFirstScheduledBackupWaitsForAnEvent() {
    assertThat(backups.createIfDue(DAY)).isEmpty();

    insertEvents(0, 1);

    assertThat(backups.createIfDue(DAY)).isPresent();
  }

  @Test
  void startsANewChainOnceTheFullBackupIsOld() throws IOException {
    fullBackupOfLastWeek();

    assertThat(backups.createIfDue(DAY).map(Backup::isFull)).contains(true);
  }

  @Test
  void aDamagedPartNeverReplacesItsLastGoodCopy() throws IOException {
    insertEvents(0, 100);
    Backup older = fullBackupOfLastWeek();
    Backup good = fullBackupOfLastWeek();
    Path part =
        Path.of(
            run(
                "SELECT path FROM system.parts WHERE table = 'normalized_events' AND active AND rows = 100"));
    byte[] data = Files.readAllBytes(part.resolve("data.bin"));
    data[data.length / 2] ^= 1;
    Files.write(part.resolve("data.bin"), data);
    insertEvents(100, 10);

    assertThatThrownBy(() -> backups.create(true))
        .hasMessageContaining(part.getFileName() + " of `normalized_events` is damaged");
    for (int day = 0; day < 2; day++) {
      Backup backup = keeping(1).createIfDue(Duration.ZERO).orElseThrow();
      assertThat(backup.base()).isEqualTo(good.name());
      assertThat(keeping(1).removeOldChains(backup)).isEmpty();
      assertThat(keeping(1).warning(backup)).isPresent();
    }

    run("ALTER TABLE normalized_events DETACH PART '" + part.getFileName() + "'");
    Backup beforeDetach = backups.find(BackupService.LATEST);
    Backup withoutPart = backups.createIfDue(Duration.ZERO).orElseThrow();
    assertThat(backups.warning(withoutPart)).isEmpty();
    assertThat(keeping(1).removeOldChains(withoutPart)).isEmpty();

    deleteEvents();
    backups.restore(beforeDetach, step -> {});
    assertThat(run("SELECT uniqExact(payload) FROM normalized_events")).isEqualTo("110");
    assertThat(keeping(1).removeOldChains(scheduled(true)))
        .contains(older.name())
        .doesNotContain(good.name());
  }

  @Test
  void aLossThatNoAuditHasSeenKeepsTheLastGoodBackupAndNamesIt() {
    insertEvents(0, 100);
    Backup good = scheduled(true);
    run("ALTER TABLE normalized_events DROP PARTITION 202001");

    Backup lacking = scheduled(true);
    assertThat(keeping(1).removeOldChains(lacking)).isEmpty();
    backups.restore(lacking, step -> {});
    assertThat(backups.missingData().orElseThrow())
        .contains("100 stored events", "recover --backup " + good.name());

    backups.restore(good, step -> {});
    assertThat(backups.missingData()).isEmpty();
    assertThat(keeping(1).removeOldChains(lacking)).as("it still lacks the events").isEmpty();
    assertThat(keeping(1).removeOldChains(scheduled(true))).contains(good.name());
  }

  @Test
  void aBrokenPartIsALossUnlessTheSourcesOfItsMergeRemain() throws IOException {
    run("INSERT INTO rejected_events (kafka_offset) VALUES (1)");
    insertEvents(0, 100);
    insertEvents(100, 10);
    insertEvents(110, 10);
    Backup good = backups.create(true);
    run("OPTIMIZE TABLE normalized_events PARTITION 202002 FINAL");
    run("OPTIMIZE TABLE events_by_hour FINAL");

    breakParts(
        "table = 'events_by_hour' OR (table = 'normalized_events' AND partition_id = '202002')");
    assertThat(backups.missingData()).isEmpty();
    assertThat(run("SELECT table_name FROM detached_part_checks")).isEqualTo("events_by_hour");

    breakParts(
        "table = 'rejected_events' OR (table = 'normalized_events' AND partition_id = '202001')");
    assertThat(backups.missingData().orElseThrow())
        .contains("100 stored events", "Rows of rejected_events");
    backups.restore(good, step -> {});
    assertThat(backups.missingData()).isEmpty();
  }

  private static void breakParts(String condition) throws IOException {
    String paths =
        run("SELECT path FROM system.parts WHERE active AND rows > 0 AND (" + condition + ")");
    server.kill();
    for (String path : paths.lines().toList()) {
      Files.write(Path.of(path, "data.bin"), new byte[0]);
    }
    server.restart();
  }

  @Test
  void keepsTheNewestChainsAndFinishesAnInterruptedRemoval() throws IOException {
    Backup halfRemoved = scheduled(true);
    Backup old = scheduled(true);
    Backup kept = scheduled(true);
    Backup dead = scheduled(true);
    Backup newest = scheduled(true);
    Files.delete(folder.resolve(halfRemoved.path()).resolve(".backup"));
    Files.writeString(folder.resolve(dead.path()).resolve(".lock"), "a UUID");

    assertThat(keeping(0).removeOldChains(newest)).isEmpty();
    assertThat(keeping(2).removeOldChains(newest)).containsExactly(halfRemoved.name(), old.name());

    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder(kept.name(), dead.name(), newest.name());
    assertThat(backups.list()).containsExactly(kept, newest);
    assertThat(keeping(2).removeOldChains(newest)).isEmpty();
  }

  @Test
  void keepsAChainUntilTheDatabaseHasAllOfItsBackups() {
    Backup full = scheduled(true);
    Backup incremental = scheduled(false);
    run("TRUNCATE TABLE started_backups"); // as in a new database

    Backup afterLoss = scheduled(true);
    assertThat(keeping(1).removeOldChains(afterLoss)).isEmpty();
    backups.restore(full, step -> {});
    Backup newest = scheduled(true);
    keeping(1).removeOldChains(newest);

    assertThat(backups.list()).containsExactly(full, incremental, newest);
  }

  @Test
  void latestIsRefusedWhileTheNewestBackupLacksWhatAnotherHas() {
    insertEvents(0, 100);
    scheduled(true);
    Backup real = scheduled(true);
    startANewDatabase();
    insertEvents(100, 1);
    scheduled(true);
    scheduled(true);
    Backup ofNewDatabase = scheduled(false);

    assertThatThrownBy(() -> backups.find(BackupService.LATEST))
        .hasMessageMatching(
            "(?s).*recover --backup %s'.*already has.*recover --backup %s'.*lacks.*"
                .formatted(ofNewDatabase.name(), real.name()));
    startANewDatabase();
    assertThatThrownBy(() -> backups.find(BackupService.LATEST))
        .hasMessageContainingAll(ofNewDatabase.name(), real.name());

    backups.restore(backups.find(real.name()), step -> {});
    backups.restore(backups.find(ofNewDatabase.name()), step -> {});
    Backup ofBoth = backups.create(false);
    assertThat(backups.find(BackupService.LATEST)).isEqualTo(ofBoth);
    assertThat(run("SHOW TABLES LIKE 'restore%'")).isEmpty();
  }

  @Test
  void aBackupFromBeforeARestoreDoesNotReplaceTheRestoredChain() {
    insertEvents(0, 100);
    Backup real = scheduled(true);
    startANewDatabase();
    Backup ofNewDatabase = scheduled(true);
    backups.restore(real, step -> {});

    assertThat(keeping(1).removeOldChains(ofNewDatabase)).isEmpty();
    assertThat(keeping(1).removeOldChains(scheduled(true))).contains(real.name());
  }

  @Test
  void theBackupsOfAnotherInstallationDoNotPassForOurs() {
    insertEvents(0, 1);
    Backup foreign = scheduled(true);
    startANewDatabase();
    insertEvents(1, 1);

    assertThatThrownBy(() -> backups.createIfDue(DAY))
        .hasMessageContainingAll(foreign.name(), "another installation");
  }

  private static void startANewDatabase() {
    deleteEvents();
    run("TRUNCATE TABLE started_backups");
    run("TRUNCATE TABLE intact_backups");
  }

  @Test
  void keepsTheChainOfABackupThatAUserMadeUntilTheUserDeletesIt() throws IOException {
    insertEvents(0, 1);
    Backup base = backups.createIfDue(DAY).orElseThrow();
    Backup incremental = backups.create(false);
    Backup full = backups.create(true);
    Backup old = scheduled(true);
    Backup newest = scheduled(true);

    assertThat(keeping(1).removeOldChains(newest)).containsExactly(old.name());
    assertThat(backups.list()).containsExactly(base, incremental, full, newest);

    FileTree.delete(folder.resolve(incremental.path()));
    assertThat(keeping(1).removeOldChains(newest)).containsExactly(base.name());
  }

  @Test
  void withoutAKeyEveryAccessToS3UsesTheServersCredentials() throws IOException {
    Map<String, String> s3 = Map.of("to", BUCKET);
    try (ClickHouseProxy proxy = new ClickHouseProxy(server.httpUrl())) {
      proxy.rewrite(this::asIfTheFolderWereABucket);
      ClickHouseClient client = database.as(Password.WRITER, proxy.address());
      BackupConfig config = Settings.of(BackupConfig.class, s3);
      BackupService inBucket = new BackupService(client, config);
      RemovalCopies copies = RemovalCopies.of(client, config).orElseThrow();
      Backup full = inBucket.create(true);
      insertEvents(0, 10);
      Backup incremental = inBucket.create(false);
      String record = "deletion-" + UUID.randomUUID();
      copies.write(record, () -> new ByteArrayInputStream(new byte[] {'a'}));
      deleteEvents();

      assertThat(inBucket.list()).containsExactly(full, incremental);
      assertThat(incremental.base()).isEqualTo(full.name());
      inBucket.restore(incremental, step -> {});
      assertThat(run("SELECT count() FROM normalized_events")).isEqualTo("10");
      List<String> lines = new ArrayList<>();
      copies.forEach(record::equals, (name, text) -> lines.add(text.readLine()));
      assertThat(lines).containsExactly("a");
    }
  }

  /**
   * Refuses S3 as a server does, which the embedded engine does not. No S3 statement reaches the
   * engine, because it would look for the machine's credentials.
   */
  private Request asIfTheFolderWereABucket(Request request) {
    Request local =
        request
            .replace("S3('" + BUCKET, "File('" + folder)
            .replace("s3('" + BUCKET, "file('" + folder);
    boolean isRefused =
        local.body().contains(BUCKET)
            || (!local.equals(request)
                && !request.has("s3_allow_server_credentials_in_user_queries=1"));
    return isRefused ? new Request(request.uri(), "SELECT throwIf(1, 'no credentials')") : local;
  }

  @Test
  void anErrorThatQuotesTheStatementHasNoCredentials() {
    Map<String, String> s3 =
        Map.of(
            "to", "http://127.0.0.1:1/b", "accessKeyId", "my-id", "secretAccessKey", "my'secret");
    BackupLocation location = new BackupLocation(writer, Settings.of(BackupConfig.class, s3));

    assertThatThrownBy(() -> location.read("SELECT FROM FROM ) " + location.files("*", "One")))
        .hasMessageContaining("'****', '****'")
        .hasMessageNotContaining("secret")
        .hasNoCause();
  }

  @Test
  void refusesABackupOfAnUnknownFormat() {
    insertEvents(0, 2);
    run("INSERT INTO schema_migrations (version) SELECT number + 1 FROM numbers(43)");
    Backup oldest = backups.create(true);
    run(
        "CREATE TABLE log_copy ENGINE = Memory AS SELECT * FROM schema_migrations WHERE version > 43");
    run("INSERT INTO schema_migrations (version, checksum) VALUES (104, 'other')");
    Backup changed = backups.create(true);
    run("ALTER TABLE schema_migrations DELETE WHERE version > 43 SETTINGS mutations_sync = 2");
    Backup older = backups.create(true);
    run("TRUNCATE TABLE schema_migrations");
    run("INSERT INTO schema_migrations SELECT * FROM log_copy");
    run("DROP TABLE log_copy");
    deleteEvents();

    assertThatThrownBy(() -> backups.requireRestorable(changed))
        .hasMessageContaining("unknown format");
    assertThatThrownBy(() -> backups.restore(older, step -> {}))
        .hasMessageContaining("unknown format");
    assertThat(run("SELECT count() FROM normalized_events")).isEqualTo("0");
    assertThat(run("SHOW TABLES LIKE 'restore%'")).isEmpty();

    backups.restore(oldest, step -> {});
    assertThat(run("SELECT count() FROM normalized_events")).isEqualTo("2");
    assertThat(run("SELECT min(version) FROM schema_migrations")).isEqualTo("101");
  }

  @Test
  void restoresTypedValuesWhosePayloadsAreGone(@TempDir Path tables) throws IOException {
    OrdersTable shop = OrdersTable.create(database.as(Password.MIGRATION), tables);
    shop.store("e1", "{\"cents\": 7}");
    shop.fill();
    shop.expirePayloads();
    Backup backup = backups.create(true);
    shop.drop();
    shop.apply(OrdersTable.FILE);
    assertThat(shop.read("cents")).containsExactly("NULL");

    backups.restore(backup, step -> {});
    shop.fill();

    assertThat(shop.read("cents")).containsExactly("7");
    shop.drop();
  }

  private static BackupService backups(Map<String, String> settings) {
    return new BackupService(writer, Settings.of(BackupConfig.class, settings));
  }

  private Backup scheduled(boolean full) {
    Backup backup = backups.create(full);
    new ChainFolder(folder).markScheduled(backup);
    return backup;
  }

  private Backup fullBackupOfLastWeek() throws IOException {
    return fullBackupIn(Duration.ofDays(-7));
  }

  private Backup fullBackupIn(Duration offset) throws IOException {
    Backup made = scheduled(true);
    String old = Backup.nameAt(made.time().plus(offset));
    Files.move(
        folder.resolve(made.path()), Files.createDirectory(folder.resolve(old)).resolve(old));
    Files.delete(folder.resolve(made.base()));
    run("INSERT INTO started_backups VALUES ('" + old + "')");
    return new Backup(old, old);
  }

  private BackupService keeping(int chains) {
    return backups(Map.of("to", folder.toString(), "keep", Integer.toString(chains)));
  }

  private long bytes(Backup backup) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve(backup.path()))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /**
   * Inserts one block of events. The block that starts at 0 has its own partition, so that no merge
   * rewrites it.
   */
  private static void insertEvents(int first, int count) {
    run(
        """
        INSERT INTO normalized_events (org, source, event_id, payload_time, payload, ingest_block)
        SELECT 'acme', 'github', toString(number), addMonths(toDateTime('2020-01-01'), least(%1$d, 1)),
            hex(randomString(500)), (SELECT generateUUIDv4())
        FROM numbers(%1$d, %2$d)"""
            .formatted(first, count));
  }

  private static void deleteEvents() {
    run("TRUNCATE TABLE normalized_events");
    run("TRUNCATE TABLE events_by_hour");
    run("TRUNCATE TABLE event_keys");
  }

  private static String run(String sql) {
    return writer.text(sql, "TSV").strip();
  }
}
