package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.schema.MigratedDatabase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the hourly event counts when blocks are inserted once and repeatedly, with merges stopped.
 */
abstract class EventsByHourContract {

  private static final String BY_HOUR =
      "SELECT event_type, formatDateTime(hour, '%H:%i'), events, payload_size_avg FROM"
          + " v_events_by_hour ORDER BY event_type, hour";
  private static final UUID FIRST = new UUID(1, 1);
  private static final UUID SECOND = new UUID(1, 2);
  private static final List<String> ROWS =
      List.of(row("push", "a", "10:20:00", 10), row("push", "b", "10:59:59.999", 20));

  private ClickHouseClient writer;

  /** Returns a client with all privileges for a migrated database without rows. */
  protected abstract ClickHouseClient emptyDatabase();

  @BeforeEach
  void stopMerges() {
    writer = emptyDatabase();
    run("SYSTEM STOP MERGES normalized_events");
  }

  @Test
  void eventsAreCountedByTheHourInWhichTheyHappened() {
    insert(FIRST, ROWS);
    insert(SECOND, List.of(row("push", "c", "11:00:00", 30), row("star", "d", "10:00:00", 7)));
    assertThat(rows(BY_HOUR))
        .containsExactly("push 10:00 2 15", "push 11:00 1 30", "star 10:00 1 7");
    assertThat(differing()).isEqualTo("3 0 0");
  }

  @Test
  void aBlockResentWithItsTokenIsCountedOnce() {
    insert(FIRST, ROWS);
    insert(FIRST, ROWS);
    assertThat(rows("SELECT count() FROM normalized_events")).containsExactly("2");
    assertThat(rows("SELECT count() FROM events_by_hour")).containsExactly("1");
    assertThat(rows(BY_HOUR)).containsExactly("push 10:00 2 15");
  }

  @Test
  void aBlockResentAfterItsTokenExpiredIsCountedOnce() {
    for (String table : List.of("normalized_events", "events_by_hour")) {
      run("ALTER TABLE " + table + " MODIFY SETTING non_replicated_deduplication_window = 0");
    }
    insert(FIRST, ROWS);
    insert(FIRST, ROWS);
    assertThat(rows("SELECT count() FROM normalized_events"))
        .as("physical rows")
        .containsExactly("4");
    assertThat(rows(BY_HOUR)).containsExactly("push 10:00 2 15");
    assertThat(differing()).isEqualTo("1 0 0");
  }

  @Test
  void rowsReplayedIntoAnotherBlockAreOvercountedAndTheAuditReportsIt() {
    insert(FIRST, ROWS);
    insert(SECOND, ROWS);
    assertThat(rows(BY_HOUR)).containsExactly("push 10:00 4 15");
    assertThat(differing()).isEqualTo("1 0 1");
    assertThat(summary().get(3))
        .contains(
            "2024-05-01T10:00Z acme github push: the rows say 2 events of 15 bytes on average, the"
                + " view says 4 of 15");
    assertThat(rows(queries().physicalDuplicates(5))).containsExactly("0 1 2 2", "0 1 2 2");

    refill();
    assertThat(rows(BY_HOUR)).as("filled again").containsExactly("push 10:00 2 15");
  }

  @Test
  void anUndercountedCellDiffers() {
    insert(FIRST, ROWS);
    run("TRUNCATE TABLE events_by_hour");
    assertThat(differing()).isEqualTo("1 0 1");
  }

  @Test
  void aWrongAverageWithTheCorrectCountDiffers() {
    insert(FIRST, ROWS);
    run(
        "INSERT INTO events_by_hour SELECT org, source, event_type, hour, ingest_block, events,"
            + " arrayReduce('avgState', [toUInt64(1)]) FROM events_by_hour");
    assertThat(differing()).isEqualTo("1 0 1");
  }

  @Test
  void aCellWithAnEventBeyondTheAuditedOffsetsIsNotCompared() {
    insert(FIRST, ROWS);
    insert(SECOND, List.of(row("star", "d", "10:00:00", 7)));
    run("TRUNCATE TABLE events_by_hour");
    OffsetRanges before = new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 1)));
    Sql sql = new AuditQueries(before).viewSummary();
    assertThat(rows(sql).get(0)).startsWith("0 2 0");
  }

  @Test
  void aPartialAuditComparesItsHoursHoweverManyThereAre() {
    insert(FIRST, List.of(row("star", "a", "10:00:00", 7)));
    AuditQueries partial =
        new AuditQueries(new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 10))), true);
    Instant hour = Instant.parse("2024-05-01T10:00:00Z");
    for (int count : List.of(0, 1, 3_000, 20_000)) {
      List<Instant> hours =
          Stream.iterate(hour, previous -> previous.plusSeconds(3_600)).limit(count).toList();
      assertThat(rows(partial.near(hours).viewSummary()).get(0))
          .startsWith(count == 0 ? "0 0 0" : "1 0 0");
    }
  }

  @Test
  void theAuditLooksUpTheLongestIds() {
    insert(FIRST, List.of(row("star", "a", "10:00:00", 7)));
    List<String> ids =
        new ArrayList<>(Collections.nCopies(AuditQueries.MAX_EVENT_IDS, "'".repeat(255)));
    ids.set(ids.size() - 1, "a");
    assertThat(queries().rowsWithIds(ids).stream().flatMap(sql -> rows(sql).stream())).hasSize(1);
  }

  @Test
  void theAverageSizeIgnoresEmptyPayloads() {
    insert(FIRST, List.of(row("ping", "a", "10:00:00", 0)));
    assertThat(rows(BY_HOUR)).containsExactly("ping 10:00 1 NULL");
    insert(SECOND, List.of(row("ping", "b", "10:00:00", 40), row("ping", "c", "10:00:00", 0)));
    assertThat(rows(BY_HOUR)).containsExactly("ping 10:00 3 40");
    assertThat(
            rows(
                "SELECT count(), payload_size_avg FROM v_events_by_hour WHERE event_type ="
                    + " 'none' GROUP BY payload_size_avg"))
        .isEmpty();
    assertThat(differing()).isEqualTo("1 0 0");
  }

  /** Fills the table again, as a recovery does. */
  private void refill() {
    run("TRUNCATE TABLE events_by_hour");
    run(
        "INSERT INTO events_by_hour SELECT org, source, event_type,"
            + " toStartOfHour(event_time, 'UTC') AS hour, ingest_block, count(),"
            + " avgStateIf(payload_size, payload_size > 0) FROM v_events"
            + " GROUP BY org, source, event_type, hour, ingest_block SETTINGS insert_deduplicate = 0");
  }

  /** Inserts like the sink: one block, whose deduplication token is also in each row. */
  private void insert(UUID block, List<String> rows) {
    run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, payload_time,"
            + " event_time, payload_size, kafka_partition, kafka_offset, version, ingest_block)"
            + " SETTINGS async_insert = 0, optimize_on_insert = 0, insert_deduplication_token = '"
            + block
            + "', deduplicate_blocks_in_dependent_materialized_views = 1 VALUES "
            + String.join(", ", rows).replace("BLOCK", block.toString()));
  }

  private static String row(String type, String id, String time, long size) {
    return "('acme', 'github', '%s', '%s', '2024-05-01 %s', '2024-05-01 %s', %d, 0, 1, 1, 'BLOCK')"
        .formatted(type, id, time, time, size);
  }

  private AuditQueries queries() {
    return new AuditQueries(new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 10))));
  }

  /** The numbers of compared, unverified and differing cells. */
  private String differing() {
    return String.join(" ", summary().subList(0, 3));
  }

  /** The columns of the audit's summary. */
  private List<String> summary() {
    return List.of(rows(queries().viewSummary()).get(0).split(" ", 4));
  }

  private void run(String sql) {
    writer.execute(Sql.of(sql));
  }

  private List<String> rows(String sql) {
    return rows(Sql.of(sql));
  }

  private List<String> rows(Sql sql) {
    return MigratedDatabase.rows(writer, sql);
  }
}
