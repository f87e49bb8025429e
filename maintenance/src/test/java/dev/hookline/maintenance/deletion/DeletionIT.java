package dev.hookline.maintenance.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.audit.LossDetector;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.maintenance.deletion.DeletionPreview.TableRows;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableErasure;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class DeletionIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  /** One block, in which an event of the same hour and item precedes the test event. */
  private static final String EVENTS =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, event_time_source,
          received_at, payload, payload_size, ingest_block)
      SELECT org, 'custom-shop', 'paid', id, time, time, 'payload', toDateTime('2024-06-01'),
          concat('{"id": ', item, ', "cents": ', cents, ', "live": ', id != 'test', '}'), cents, (SELECT generateUUIDv7())
      FROM values('org String, id String, time DateTime, item UInt8, cents UInt32',
          ('acme', 'old', '2023-05-06 10:00:00', 1, 1000), ('acme', 'a', '2024-03-02 10:00:00', 2, 1),
          ('acme', 'test', '2024-03-02 10:20:00', 2, 500), ('other', 'test', '2024-03-02 10:20:00', 2, 20000))
      WHERE %s""";

  private static final String TOTALS =
      """
      SELECT (SELECT count() FROM v_events), (SELECT sum(events) FROM v_events_by_hour), (SELECT count() FROM event_keys FINAL),
          (SELECT sum(cents) FROM %1$s_own.orders), (SELECT sum(cents) FROM %1$s_own.orders_current)""";

  @TempDir Path folder;
  @TempDir Path records;
  private MigratedDatabase database;
  private OrdersTable shop;

  @BeforeEach
  void storeEvents() throws IOException {
    database = MigratedDatabase.empty(STACK.clickHouse());
    shop = new OrdersTable(database.writer(), folder);
    shop.apply(
        "source: custom-shop\nkey: [id]\ncolumns:\n  id: {path: id, type: UInt64}\n  cents: {path: cents, type: Int64}");
    store("true");
    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
  }

  @AfterEach
  void dropTables() {
    shop.drop();
  }

  @Test
  void aDeletionThatIsKilledAtEachStepEndsAsIfTheEventsHadNeverCome() {
    DeletionService deletions = service();
    DeletionPreview test =
        deletions.preview(where("JSONExtractInt(payload, 'live') = 0) OR (false"));
    assertThat(test.total()).isEqualTo(1);
    assertThat(test.tables()).containsExactly(new TableRows("orders", 1, 0));
    deletions.delete(test);
    DeletionPreview old = deletions.preview(before("2024-01-01"));
    assertThat(old.tables()).containsExactly(new TableRows("orders", 1, 1));
    deletions.delete(old);

    for (String step :
        List.of(
            "events_by_hour", "event_keys", "normalized_events", "typed_orders", "refreshing")) {
      assertThatThrownBy(() -> service().sweep(name -> assertThat(name).doesNotContain(step)))
          .hasMessageContaining(step);
      assertThat(new LossDetector(database.writer()).checkAll().events()).isZero();
    }
    service().sweep(step -> {});

    assertThat(totals()).isEqualTo("2 2 2 20001 20001");
    assertThat(shop.run("SELECT payload_size_avg FROM v_events_by_hour WHERE org = 'acme'"))
        .containsExactly("1");
  }

  @Test
  void thePreviewCountsARowOnceWhateverItsVersions() {
    shop.run("SYSTEM STOP MERGES typed_orders");
    shop.run(
        "INSERT INTO typed_orders SELECT * REPLACE (version + 1 AS version) FROM typed_orders");

    assertThat(service().preview(before("2024-01-01")).tables())
        .containsExactly(new TableRows("orders", 1, 1));
  }

  @Test
  void theFilesOutliveARestoreAndTheWorkerDeletesWhatReturns() throws IOException {
    delete(where("event_id = 'test'"));
    delete(before("2024-01-01"));
    DeletionService worker = service();
    worker.sweepIfChanged(FeedPosition.read(database.writer()));
    store("org = 'acme' AND id != 'a'");

    worker.sweepIfChanged(FeedPosition.read(database.writer()));
    assertThat(totals()).isEqualTo("2 2 2 20001 20001");

    shop.run("TRUNCATE TABLE deletions");
    shop.run("TRUNCATE TABLE deleted_events");
    store("org = 'acme' AND id != 'a'");
    service().sweep(step -> {});
    assertThat(totals()).isEqualTo("2 2 2 20001 20001");
    for (Path file : files()) {
      assertThat(Files.readString(file)).doesNotContain("test", "cents");
    }
  }

  @Test
  void aDeletedOrganisationCanBeUsedAgainButNotItsEvents() {
    delete(Selection.of("acme"));
    assertThat(totals()).isEqualTo("1 1 1 20000 20000");

    shop.run(
        EVENTS
            .formatted("org = 'acme' AND id != 'test'")
            .replace("'paid', id,", "'paid', replace(id, 'a', 'new'),")
            .replace("toDateTime('2024-06-01')", "now() + 1"));
    service().sweep(step -> {});

    assertThat(shop.run("SELECT event_id FROM v_events WHERE org = 'acme'")).containsExactly("new");
  }

  @Test
  void aLaterCutOffReplacesTheRecordsThatItCovers() throws IOException {
    DeletionService deletions = service();
    for (String day : List.of("2023-06-01", "2023-06-02", "2023-06-02", "2023-06-03")) {
      deletions.cutOff("acme", "custom-shop", Instant.parse(day + "T00:00:00Z"));
      deletions.sweep(step -> {});
    }

    assertThat(shop.run("SELECT toDate(until) FROM deletions")).containsExactly("2023-06-03");
    assertThat(files()).hasSize(1);
    assertThat(totals()).isEqualTo("3 3 3 20501 20500");
  }

  @Test
  void aCutOffAlsoRemovesTheCountOfAMergedDuplicate() {
    store("id = 'old'");
    shop.run("OPTIMIZE TABLE normalized_events FINAL");

    delete(before("2024-01-01"));

    assertThat(totals()).isEqualTo("3 3 3 20501 20500");
  }

  /** A source without times gets a lasting record from each day's retention. */
  @Test
  void theOldestOfThousandsOfRecordsStillApplies() {
    delete(where("event_id = 'test'"));
    shop.run(
        """
        INSERT INTO deletions SELECT generateUUIDv7(number), if(number % 2, 'CHOSEN', 'BEFORE'), 'acme', 'custom-shop',
            toDate('2000-01-01') + number, 1, toDateTime64('2200-01-01', 3) FROM numbers(8000)""");
    store("org = 'acme' AND id = 'test'");

    new DeletionService(
            database.writer(), Optional.empty(), new TableErasure(database.writer(), line -> {}))
        .sweep(step -> {});

    assertThat(totals()).isEqualTo("3 3 3 21001 21001");
  }

  @Test
  void aDeletedEventIsNoMissedDelivery() {
    shop.run(
        "INSERT INTO missed_deliveries SELECT 'acme', 'custom-shop', '7', arrayJoin(['test', 'lost']), 'found', now()");

    delete(where("event_id = 'test'"));

    assertThat(shop.run("SELECT event_id FROM v_missed_deliveries WHERE NOT arrived"))
        .containsExactly("lost");
  }

  @Test
  void aSweepThatIsOvertakenByAnotherInTheSameBlockCountsNoDeletedEvent() {
    DeletionService first = service();
    first.delete(first.preview(where("event_id = 'test'")));
    AtomicBoolean isOvertaken = new AtomicBoolean();

    first.sweep(
        step -> {
          if (step.contains("events_by_hour") && !isOvertaken.getAndSet(true)) {
            delete(where("event_id = 'a'"));
          }
        });

    assertThat(totals()).isEqualTo("2 2 2 21000 21000");
  }

  @Test
  void aMistakeChangesNothing() throws IOException {
    DeletionService deletions = service();
    assertThatThrownBy(() -> deletions.preview(Selection.of("acm")))
        .hasMessageContaining("did you mean acme?");
    assertThatThrownBy(() -> deletions.preview(where("colour = 1")))
        .hasMessageContaining("--where");
    assertThatThrownBy(() -> deletions.preview(before("2999-01-01")))
        .hasMessageContaining("after today");
    assertThat(deletions.preview(where("false")).isEmpty()).isTrue();
    deletions.preview(where("true")); // a command that is killed at its question

    deletions.sweep(step -> {});

    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
    assertThat(files()).isEmpty();
  }

  private void delete(Selection selection) {
    DeletionService deletions = service();
    deletions.delete(deletions.preview(selection));
    deletions.sweep(step -> {});
  }

  private DeletionService service() {
    return new DeletionService(
        database.writer(), Optional.of(records), new TableErasure(database.writer(), line -> {}));
  }

  private static Selection where(String condition) {
    return new Selection(
        "acme",
        Optional.of("shop"),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.of(condition));
  }

  private static Selection before(String day) {
    return new Selection(
        "acme",
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.of(LocalDate.parse(day)),
        Optional.empty());
  }

  private void store(String condition) {
    shop.run(EVENTS.formatted(condition));
    shop.catchUp(shop.newUpdater());
  }

  private String totals() {
    return shop.run(TOTALS.formatted(database.writer().database())).get(0);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(records)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
