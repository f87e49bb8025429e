package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Plants faults in the tables of pull requests. An event's id is its offset. */
class ObjectComparisonIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant NOON = Instant.parse("2024-05-01T12:00:00Z");

  private static ClickHouseClient writer;
  private static ClickHouseClient analyst;

  @BeforeEach
  void empty() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    writer = database.writer();
    analyst = database.analyst();
  }

  @Test
  void findsMissingStaleChangedAndInventedRows() {
    store(event(0, 1, 0), event(1, 1, 1), event(2, 2, 0), event(3, 3, 0), event(4, 4, 0));
    assertThat(totals(compare(0, 5, false, () -> {}))).isEqualTo(new AuditReport.Objects(10, 0, 0));

    run("ALTER TABLE pull_requests DELETE WHERE number <= 2 SETTINGS mutations_sync = 1");
    storeObjects(event(0, 1, 0));
    storeObjects(event(9, 6, 0));
    String copy =
        "INSERT INTO pull_requests SELECT * REPLACE (%s) FROM (SELECT * FROM pull_requests WHERE number = 3)";
    run(copy.formatted("5 AS number"));
    run(copy.formatted("['x'] AS issue_keys"));

    assertThat(pullRequests(compare(0, 5, false, () -> {})).differences())
        .satisfiesExactly(
            stale -> assertThat(stale).contains("1) lacks version").endsWith("acme:github:1"),
            missing -> assertThat(missing).contains("2) lacks version"),
            changed -> assertThat(changed).contains("3) has a row that event acme:github:3"),
            notGiven -> assertThat(notGiven).contains("5) has a row that event acme:github:3"),
            noEvent -> assertThat(noEvent).contains("6) has a row that event acme:github:9"));

    List<ObjectFindings> inPasses =
        new ObjectComparison(analyst, Optional.empty(), AuditScope.Kind.FULL, step -> {})
            .run(/* rowsPerPass= */ 5, () -> {});
    assertThat(totals(inPasses)).isEqualTo(totals(compare(0, 5, false, () -> {})));
  }

  @Test
  void eventsInFlightAreNoDifference() {
    store(event(0, 1, 0));
    storeObjects(event(1, 1, 1));
    Runnable job = () -> store(event(1, 1, 1), event(2, 1, 2), event(3, 2, 0));

    assertThat(totals(compare(0, 1, false, job)).differing()).isZero();
  }

  @Test
  void aRowWithoutAPayloadIsUnverifiedUnlessItIsStale() {
    store(event(0, 1, 0), event(1, 1, 1), event(2, 2, 0), event(3, 2, 1), event(4, 3, 0));
    run("ALTER TABLE pull_requests DELETE WHERE number = 2 SETTINGS mutations_sync = 1");
    storeObjects(event(2, 2, 0));
    run(
        "ALTER TABLE normalized_events UPDATE payload = if(event_id = '4', '[', NULL)"
            + " WHERE event_id IN ('1', '2', '4') SETTINGS mutations_sync = 1");

    ObjectFindings found = pullRequests(compare(0, 5, false, () -> {}));

    assertThat(found.unverified()).isEqualTo(2);
    assertThat(found.differences()).singleElement().asString().contains("2) lacks version");
  }

  @Test
  void aPartialComparisonAcceptsNewerRowsOfOtherEventsAndIgnoresOtherObjects() {
    store(event(0, 1, 5), event(1, 2, 0), event(2, 3, 0), event(3, 1, 0), event(4, 2, 1));
    // Its key in pull_request_changes, which has a time, is that of event 4.
    storeObjects(event(9, 2, 1));
    run("ALTER TABLE pull_requests DELETE WHERE number = 3 SETTINGS mutations_sync = 1");
    assertThat(totals(compare(3, 5, true, () -> {}))).isEqualTo(new AuditReport.Objects(5, 0, 0));

    run("ALTER TABLE pull_requests DELETE WHERE number = 2 SETTINGS mutations_sync = 1");
    storeObjects(event(1, 2, 0));
    assertThat(pullRequests(compare(3, 5, true, () -> {})).differences())
        .singleElement()
        .asString()
        .contains("2) lacks version");
  }

  private static List<ObjectFindings> compare(
      long from, long to, boolean partial, Runnable meanwhile) {
    OffsetRanges offsets = new OffsetRanges(Map.of(0, new OffsetRanges.Range(from, to)));
    AuditScope.Kind kind = partial ? AuditScope.Kind.SINCE : AuditScope.Kind.FULL;
    return new ObjectComparison(analyst, Optional.of(offsets), kind, step -> {})
        .run(ObjectComparison.ROWS_PER_PASS, meanwhile);
  }

  private static AuditReport.Objects totals(List<ObjectFindings> tables) {
    return AuditReport.Objects.of(tables);
  }

  private static ObjectFindings pullRequests(List<ObjectFindings> tables) {
    return tables.stream().filter(t -> t.table().equals("pull_requests")).findFirst().orElseThrow();
  }

  private static NormalizedEvent event(int offset, int number, int minute) {
    String body =
        """
        {"action": "edited", "repository": {"id": 7, "full_name": "acme/shop"},
         "pull_request": {"id": %1$d, "number": %1$d, "title": "SHOP-1 it's \\\\ ünïcode", "state": "open",
           "additions": 3, "created_at": "%2$s", "updated_at": "%3$s"}}"""
            .formatted(number, NOON, NOON.plusSeconds(60L * minute));
    EventIdentity identity = new EventIdentity("acme", "github", Integer.toString(offset));
    return Bodies.normalize(identity, "pull_request", body.getBytes(UTF_8), NOON);
  }

  private static void store(NormalizedEvent... events) {
    EventLoader rows = new EventLoader(writer);
    for (NormalizedEvent event : events) {
      rows.add(event, Map.of("kafka_offset", Long.parseLong(event.identity().eventId())));
    }
    rows.flush();
  }

  private static void storeObjects(NormalizedEvent event) {
    new EventLoader(writer).addObjects(event.objects()).flush();
  }

  private static void run(String sql) {
    writer.text(sql, "TSV");
  }
}
