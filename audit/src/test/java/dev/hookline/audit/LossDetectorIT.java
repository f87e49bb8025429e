package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.status.StoredLosses;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossDetectorIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private MigratedDatabase database;
  private ClickHouseClient writer;
  private LossDetector detector;

  @BeforeEach
  void storeTenEvents() {
    database = MigratedDatabase.empty(STACK.clickHouse());
    writer = database.writer();
    detector = new LossDetector(writer);
    store(0, 10);
    assertThat(detector.check()).isEqualTo(StoredLosses.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "10, ALTER TABLE normalized_events DROP PARTITION 202405",
    "10, ALTER TABLE normalized_events DETACH PARTITION 202405",
    "10, TRUNCATE TABLE normalized_events",
    "3, ALTER TABLE normalized_events DELETE WHERE kafka_offset < 3 SETTINGS mutations_sync = 2",
    "3, DELETE FROM normalized_events WHERE kafka_offset < 3"
  })
  void aLossIsOpenUntilTheSameEventsAreBack(int lost, String statement) {
    run(statement);
    store(100, lost);

    assertThat(detector.findReadOnly().events()).isEqualTo(lost);
    assertThat(detector.check().events()).isEqualTo(lost);
    assertThat(StoredLosses.read(database.analyst()).partitions()).containsExactly("202405");

    store(0, lost);
    assertThat(detector.check()).isEqualTo(StoredLosses.NONE);
  }

  @Test
  void mergedDuplicatesAndRewrittenRowsAreNoLoss() {
    store(0, 5);
    run("OPTIMIZE TABLE normalized_events FINAL");
    run(
        "ALTER TABLE normalized_events UPDATE payload = NULL, actor_login = 'erased' WHERE true SETTINGS mutations_sync = 2");

    assertThat(detector.check()).isEqualTo(StoredLosses.NONE);
  }

  @Test
  void runningInsertsAreNoLoss() {
    CompletableFuture<Void> inserts =
        CompletableFuture.runAsync(() -> IntStream.range(10, 60).forEach(id -> store(id, 1)));
    while (!inserts.isDone()) {
      assertThat(detector.checkAll()).isEqualTo(StoredLosses.NONE);
    }
    inserts.join();
  }

  @Test
  void runningInsertsCauseNeitherKeysNorAnotherComparison() {
    String lastCheck = "SELECT max(checked_at) FROM loss_checks";
    CompletableFuture<Void> inserts =
        CompletableFuture.runAsync(() -> IntStream.range(10, 110).forEach(id -> store(id, 1)));
    while (!inserts.isDone()) {
      detector.checkAll();
      String compared = database.value(lastCheck);
      detector.check();
      assertThat(database.value(lastCheck)).isEqualTo(compared);
    }
    inserts.join();

    assertThat(database.value("SELECT count() FROM event_keys")).isEqualTo("110");
  }

  @Test
  void aLossIsFoundAlthoughADuplicateEvensOutTheCounts() {
    // Of 5,000 keys, many share a bucket. Replace one event with a copy of its neighbour.
    store(10, 5000);
    List<String> pair =
        database.lines(
            """
            SELECT arrayJoin(groupArray(2)(event_id)) FROM (
                SELECT event_id, sipHash64(org, source, event_id) % 4096 AS bucket FROM normalized_events)
            GROUP BY bucket HAVING count() = 2 ORDER BY bucket LIMIT 2""");
    run("SYSTEM STOP MERGES event_keys");
    run("DELETE FROM normalized_events WHERE event_id = '%s'".formatted(pair.get(0)));
    run("SYSTEM STOP MERGES normalized_events");
    store(Integer.parseInt(pair.get(1)), 1);
    run("ALTER TABLE event_keys DROP PART '%s'".formatted(newestPartOfKeys()));

    assertThat(detector.checkAll().events()).isEqualTo(1);
  }

  @Test
  void onlyBucketsWhoseSumsDifferAreGroupedByKey() {
    store(10, 300_000);
    run("DELETE FROM normalized_events WHERE kafka_offset < 3");
    Map<String, String> fewGroups = Map.of("max_rows_to_group_by", "10000");

    assertThat(new LossDetector(writer.withSettings(fewGroups)).checkAll().events()).isEqualTo(3);
  }

  @Test
  void anEventThatIsStoredUnderAnotherTimeIsNoLoss() {
    run(
        """
        INSERT INTO normalized_events (org, source, event_id, payload_time, ingest_block)
        SELECT 'acme', 'github', '0', '2024-05-20', generateUUIDv7()""");
    run("DELETE FROM normalized_events WHERE event_id = '0' AND payload_time < '2024-05-20'");

    assertThat(detector.checkAll()).isEqualTo(StoredLosses.NONE);
  }

  @Test
  void restoredRowsAreNotNewWhateverTheirBlockNumbers() {
    for (String table : List.of("normalized_events", "event_keys")) {
      // A restored part gets a new number, but its rows keep the numbers of the other server.
      run("CREATE TABLE other AS " + table);
      run("ALTER TABLE other ATTACH PARTITION 202405 FROM " + table);
      for (int block = 0; block < 5; block++) {
        run("ALTER TABLE other REPLACE PARTITION 202405 FROM " + table);
      }
      run("OPTIMIZE TABLE other FINAL");
      run("CREATE OR REPLACE TABLE %s AS other".formatted(table));
      run("ALTER TABLE %s ATTACH PARTITION 202405 FROM other".formatted(table));
      run("DROP TABLE other SYNC");
    }
    run(
        "ALTER TABLE event_keys DELETE WHERE event_key = sipHash64('acme', 'github', '0') SETTINGS mutations_sync = 2");
    detector.checkAll();

    run("TRUNCATE TABLE normalized_events");
    assertThat(detector.check().events()).isEqualTo(10);
  }

  @Test
  void anAcceptanceCoversNoLaterLossEvenOfTheSameEvent() {
    run("DELETE FROM normalized_events WHERE kafka_offset < 3");
    assertThat(detector.accept().events()).isEqualTo(3);
    assertThat(StoredLosses.read(writer).isOpen()).isFalse();
    assertThat(detector.checkAll().acceptedPartitions()).containsExactly("202405");

    store(0, 1);
    run("DELETE FROM normalized_events WHERE kafka_offset IN (0, 9)");
    assertThat(detector.check().events()).isEqualTo(2);
  }

  @Test
  void eventsWithoutAKeyAreRecorded() {
    run("TRUNCATE TABLE event_keys"); // as after the restore of a backup of 0.5.0
    assertThat(detector.check()).isEqualTo(StoredLosses.NONE);

    run("TRUNCATE TABLE normalized_events");
    assertThat(detector.check().events()).isEqualTo(10);
  }

  @Test
  void aPartitionThatOnlyGrowsIsComparedOnceADay() {
    String lastCheck = "SELECT max(checked_at) FROM loss_checks";
    String before = writer.text(lastCheck, "TSV");
    store(10, 10);
    run("OPTIMIZE TABLE normalized_events FINAL");
    detector.check();
    assertThat(writer.text(lastCheck, "TSV")).isEqualTo(before);

    // Store a check whose row counts already match the loss, so that only the daily comparison
    // finds it.
    run("TRUNCATE TABLE normalized_events");
    run("TRUNCATE TABLE loss_checks");
    run(
        "INSERT INTO loss_checks (month, key_rows, checked_at) SELECT 202405, 20, now() - INTERVAL 1 DAY");
    assertThat(detector.check().events()).isEqualTo(20);
  }

  @Test
  void aDetachedPartOfAnotherTableIsOpenUntilItIsResolved() {
    run("ALTER TABLE events_by_hour DETACH PARTITION ALL");
    try {
      assertThat(detector.check().tables()).containsExactly("events_by_hour");
      detector.accept();
      assertThat(detector.check()).isEqualTo(StoredLosses.NONE);
    } finally {
      run(
          "ALTER TABLE events_by_hour DROP DETACHED PARTITION ID 'all' SETTINGS allow_drop_detached = 1");
    }
  }

  private String newestPartOfKeys() {
    return database.value("SELECT argMax(_part, _block_number) FROM event_keys");
  }

  private void store(int first, int count) {
    run(
        """
        INSERT INTO normalized_events (org, source, event_id, kafka_offset, payload_time, payload, ingest_block)
        SELECT 'acme', 'github', toString(number), number, '2024-05-15', '{}', (SELECT generateUUIDv7())
        FROM numbers(%d, %d)"""
            .formatted(first, count));
  }

  private void run(String statement) {
    writer.execute(Sql.of(statement));
  }
}
