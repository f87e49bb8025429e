package dev.hookline.maintenance.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.audit.LossDetector;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.deletion.DeletionPreview.TableRows;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.removal.SweepState;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.provider.custom.RowIds;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.status.DeliveryGap;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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

  private static final Selection DUPLICATES =
      new Selection(
          "acme",
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          /* duplicates= */ true);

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
    Sweeper sweeper = service();
    DeletionPreview test =
        sweeper
            .deletions()
            .preview(where("JSONExtractInt(payload, 'live') = 0) OR (false"), () -> {});
    assertThat(test.total()).isEqualTo(1);
    assertThat(test.tables()).containsExactly(new TableRows("orders", 1, 0));
    sweeper.deletions().delete(test);
    DeletionPreview old = sweeper.deletions().preview(before("2024-01-01"), () -> {});
    assertThat(old.tables()).containsExactly(new TableRows("orders", 1, 1));
    sweeper.deletions().delete(old);

    for (String step :
        List.of(
            "events_by_hour", "event_keys", "normalized_events", "typed_orders", "refreshing")) {
      assertThatThrownBy(() -> service().sweep(name -> assertThat(name).doesNotContain(step)))
          .hasMessageContaining(step);
      assertThat(new LossDetector(database.writer()).checkAll().events()).isZero();
      assertThat(SweepState.isUnfinished(database.writer())).isTrue();
    }
    service().sweep(step -> {});

    assertThat(SweepState.isUnfinished(database.writer())).isFalse();
    assertThat(totals()).isEqualTo("2 2 2 20001 20001");
    assertThat(shop.run("SELECT payload_size_avg FROM v_events_by_hour WHERE org = 'acme'"))
        .containsExactly("1");
  }

  @Test
  void aSweepIsUnfinishedFromItsRecordOnAndWhileItRemovesWhatHasReturned() {
    Sweeper worker = service();
    worker.deletions().delete(worker.deletions().preview(where("event_id = 'test'"), () -> {}));
    assertThat(SweepState.isUnfinished(database.writer())).isTrue();
    worker.sweepIfChanged(FeedPosition.read(database.writer()));
    assertThat(SweepState.isUnfinished(database.writer())).isFalse();

    store("org = 'acme' AND id = 'test'");
    assertThatThrownBy(() -> service().sweep(name -> assertThat(name).doesNotContain("normalized")))
        .hasMessageContaining("normalized");
    assertThat(SweepState.isUnfinished(database.writer())).isTrue();
    worker.sweepIfChanged(FeedPosition.read(database.writer()));

    assertThat(SweepState.isUnfinished(database.writer())).isFalse();
    assertThat(totals()).isEqualTo("3 3 3 21001 21001");
  }

  @Test
  void theEventsThatTheJobStoresDuringTheWaitAreSelected() {
    DeletionPreview preview =
        service()
            .deletions()
            .preview(
                where("startsWith(event_id, 'test')"),
                () ->
                    shop.run(
                        EVENTS
                            .formatted("id = 'test'")
                            .replace("'paid', id,", "'paid', 'test2',")));

    assertThat(preview.total()).isEqualTo(2);
  }

  @Test
  void aLiftedCutOffKeepsNewEventsAndStillDeletesWhatReturns() {
    delete(before("2024-01-01"));
    Sweeper sweeper = service();
    sweeper.deletions().lift(sweeper.deletions().standingCutOffs().getFirst());

    loadOldEvent("history");
    store("id = 'old'");
    shop.run("TRUNCATE TABLE deletions");
    sweeper.sweep(step -> {});

    assertThat(sweeper.deletions().standingCutOffs()).isEmpty();
    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
    assertThat(shop.run("SELECT event_id FROM v_events WHERE event_time < '2024-01-01'"))
        .containsExactly("history");
  }

  @Test
  void aSweepThatIsOvertakenByALiftLeavesTheEventsLoadedAfterIt() {
    Sweeper sweeper = service();
    sweeper.deletions().delete(sweeper.deletions().preview(before("2024-01-01"), () -> {}));
    Consumer<String> liftAndLoad =
        step -> {
          if (step.contains("normalized_events")) {
            service().deletions().standingCutOffs().forEach(service().deletions()::lift);
            loadOldEvent("history");
          }
        };

    assertThatThrownBy(() -> sweeper.sweep(liftAndLoad)).hasMessageContaining("was lifted");
    sweeper.sweep(step -> {});

    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
  }

  @Test
  void aChosenEventStaysDeletedAfterACutOffThatCoveredItIsLifted() {
    shop.run(
        "INSERT INTO deleted_events SELECT "
            + DeletedRows.Columns.EVENTS.hashes()
            + ", toUUID('018f0000-0000-7000-8000-000000000001') FROM normalized_events WHERE event_id = 'old'");
    shop.run(
        "INSERT INTO deletions (id, kind, org, until, events, needed_until) VALUES ('018f0000-0000-7000-8000-000000000001', 'CHOSEN', 'acme', '2023-06-01', 1, '2023-06-01')");
    delete(before("2024-01-01"));
    service().deletions().standingCutOffs().forEach(service().deletions()::lift);

    loadOldEvent("old");
    service().sweep(step -> {});

    assertThat(totals()).isEqualTo("3 3 3 20501 20500");
  }

  @Test
  void theLaterRowOfAnEventGoesAndStaysDeletedWhileTheFirstStays() {
    String resend =
        EVENTS
            .formatted("id = 'a'")
            .replace("2024-03-02 10:00:00", "2024-07-15 10:00:00")
            .replace("'2024-06-01'", "'2024-07-15'");
    shop.run(resend);
    shop.catchUp(shop.newUpdater());
    assertThat(totals()).startsWith("5 5 5 21502");

    delete(DUPLICATES);
    assertThat(totals()).isEqualTo("4 4 4 21501 21500");

    shop.run(resend);
    service().sweep(step -> {});
    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
    assertThat(shop.run("SELECT toDate(event_time) FROM v_events WHERE event_id = 'a'"))
        .containsExactly("2024-03-02");
  }

  @Test
  void ofADeliveryUnderTwoIdsTheRowWithTheSharedOneStays() {
    shop.run(withSharedId("a"));
    shop.catchUp(shop.newUpdater());

    delete(DUPLICATES);

    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
    assertThat(shop.run("SELECT event_id FROM v_events WHERE event_id LIKE '%a'"))
        .containsExactly("shared:a");
  }

  @Test
  void aDeletedEventDoesNotReturnUnderTheOwnIdOfItsDelivery() {
    shop.run(withSharedId("a").replace("'shared:a', id", "'shared:a', 'retried'"));
    delete(
        new Selection(
            "acme",
            Optional.empty(),
            Optional.empty(),
            List.of("shared:a"),
            Optional.empty(),
            Optional.empty()));

    loadOldEvent("retried");
    service().sweep(step -> {});

    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
  }

  @Test
  void theIdOfARowAlsoDeletesItsRevisions() {
    loadOldEvent(RowIds.revision("a", 2, 7));
    loadOldEvent(RowIds.occurrence("a", 2));

    delete(
        new Selection(
            "acme",
            Optional.empty(),
            Optional.empty(),
            List.of("a"),
            Optional.empty(),
            Optional.empty()));

    assertThat(shop.run("SELECT event_id FROM v_events WHERE event_id LIKE 'a%'"))
        .containsExactly("a@occurrence-2");
  }

  @Test
  void aSelectionByIdDoesNotReadTheHistory() {
    shop.run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time)
        SELECT 'acme', 'custom-shop', 'seen', if(number = 9, '%s', toString(number)),
            toDateTime('2022-01-01') + number AS time, time
        FROM numbers(100000)"""
            .formatted(RowIds.revision("a", 2, 7)));
    Selection selection =
        new Selection(
            "acme",
            Optional.empty(),
            Optional.empty(),
            List.of("acme:custom-shop:a"),
            Optional.empty(),
            Optional.empty());

    Sql count =
        Sql.of("SELECT count() FROM (${chosen}) SETTINGS max_rows_to_read = 30000")
            .with("chosen", selection.chosen());
    assertThat(database.writer().one(count, Long.class)).isEqualTo(2);
  }

  private static String withSharedId(String id) {
    return EVENTS
        .formatted("id = '" + id + "'")
        .replace("event_id,", "event_id, delivery_id,")
        .replace("'paid', id,", "'paid', 'shared:" + id + "', id,");
  }

  private void loadOldEvent(String id) {
    shop.run(
        EVENTS
            .formatted("id = 'old'")
            .replace("'paid', id,", "'paid', '" + id + "',")
            .replace("toDateTime('2024-06-01')", "now() + 1"));
    shop.catchUp(shop.newUpdater());
  }

  @Test
  void thePreviewCountsARowOnceWhateverItsVersions() {
    shop.run("SYSTEM STOP MERGES typed_orders");
    shop.run(
        "INSERT INTO typed_orders SELECT * REPLACE (version + 1 AS version) FROM typed_orders");

    assertThat(service().deletions().preview(before("2024-01-01"), () -> {}).tables())
        .containsExactly(new TableRows("orders", 1, 1));
  }

  @Test
  void theFilesOutliveARestoreAndTheWorkerDeletesWhatReturns() throws IOException {
    delete(where("event_id = 'test'"));
    delete(before("2024-01-01"));
    Sweeper worker = service();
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
    Sweeper sweeper = service();
    for (String day : List.of("2023-06-01", "2023-06-02", "2023-06-02", "2023-06-03")) {
      sweeper.deletions().expire("acme", "custom-shop", Instant.parse(day + "T00:00:00Z"));
      sweeper.sweep(step -> {});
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
  @Thorough
  void theOldestOfThousandsOfRecordsStillApplies() {
    delete(where("event_id = 'test'"));
    shop.run(
        """
        INSERT INTO deletions (id, kind, org, source, until, events, needed_until)
        SELECT generateUUIDv7(number), if(number % 2, 'CHOSEN', 'BEFORE'), 'acme', 'custom-shop',
            toDate('2000-01-01') + number, 1, toDateTime64('2200-01-01', 3) FROM numbers(8000)""");
    store("org = 'acme' AND id = 'test'");

    new Sweeper(database.writer(), ErasureConfig.NONE, OutboxConfig.NONE).sweep(step -> {});

    assertThat(totals()).isEqualTo("3 3 3 21001 21001");
  }

  @Test
  void aDeletedSourceTakesItsOwnGapsAlong() {
    Instant from = Instant.parse("2026-03-02T10:00:00Z");
    Instant until = from.plusSeconds(180);
    DeliveryGap recovery = DeliveryGap.ofRecovery(from, until);
    DeliveryGap other = new DeliveryGap("acme", "gitea", from, until);
    List.of(recovery, other, new DeliveryGap("acme", "custom-shop", from, until))
        .forEach(gap -> gap.store(database.writer()));

    delete(
        new Selection(
            "acme",
            Optional.of("shop"),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty()));

    assertThat(DeliveryGap.open(database.writer())).containsExactly(recovery, other);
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
    Sweeper first = service();
    first.deletions().delete(first.deletions().preview(where("event_id = 'test'"), () -> {}));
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
    Sweeper sweeper = service();
    assertThatThrownBy(() -> sweeper.deletions().preview(Selection.of("acm"), () -> {}))
        .hasMessageContaining("did you mean acme?");
    assertThatThrownBy(() -> sweeper.deletions().preview(where("colour = 1"), () -> {}))
        .hasMessageContaining("--where");
    assertThatThrownBy(() -> sweeper.deletions().preview(before("2999-01-01"), () -> {}))
        .hasMessageContaining("after today");
    assertThat(sweeper.deletions().preview(where("false"), () -> {}).isEmpty()).isTrue();
    sweeper
        .deletions()
        .preview(where("true"), () -> {}); // a command that is killed at its question

    sweeper.sweep(step -> {});

    assertThat(totals()).isEqualTo("4 4 4 21501 21500");
    assertThat(files()).isEmpty();
  }

  private void delete(Selection selection) {
    Sweeper sweeper = service();
    sweeper.deletions().delete(sweeper.deletions().preview(selection, () -> {}));
    sweeper.sweep(step -> {});
  }

  private Sweeper service() {
    return new Sweeper(
        database.writer(),
        new ErasureConfig(Optional.of(records), Optional.empty()),
        OutboxConfig.NONE);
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
