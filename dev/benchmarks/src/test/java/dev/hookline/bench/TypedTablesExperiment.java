package dev.hookline.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.EventPosition;
import dev.hookline.tables.typed.TypedTableFiller;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A manual experiment that the build does not run. It measures ClickHouse's CPU time to fill and to
 * read a typed table. SQL stands in for the job. Merges are stopped, because their time would count
 * too.
 */
class TypedTablesExperiment {
  private static final int EVENTS_PER_MONTH = Integer.getInteger("events", 1_000_000) / 12;
  private static final int ROUNDS = 20;
  private static final int QUERIES = 5;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String TABLE =
      """
      source: custom-backend
      columns:
        cents: {path: data.cents, type: Int64}
        currency: {path: data.currency, type: String}
      """;

  /** Inserts events whose payloads have 23 fields and about 500 bytes. */
  private static final String EVENTS =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, event_time, received_at, payload_time, payload, ingest_block, version)
      SELECT 'acme', 'custom-backend', 'paid', toString(generateUUIDv4(number)) AS id,
          toDateTime('2025-12-01', 'UTC') - toIntervalMonth({months_ago:UInt8}) + intDiv(number * 28 * 86400, {count:UInt32}) AS time,
          time, if({with_times:Bool}, time, toDateTime(0, 'UTC')),
          concat('{"id":"', id, '",', arrayStringConcat(arrayMap(i -> concat('"field', i, '":"', 10000000 + i * number, '",'), range(20))),
              '"data":{"cents":', number % 1000, ',"currency":"eur"}}'),
          (SELECT generateUUIDv7()), 1
      FROM numbers({count:UInt32})""";

  private static final String PAYLOAD_SUM =
      """
      SELECT toDate(event_time) AS day, sum(JSONExtractInt(payload, 'data', 'cents')) FROM v_events_with_payloads
      WHERE source = 'custom-backend' GROUP BY day ORDER BY day""";

  private static final String TYPED_SUM =
      "SELECT toDate(event_time) AS day, sum(cents) FROM hookline_own.payments GROUP BY day ORDER BY day";

  private final Report report = new Report();
  private ClickHouseClient client;
  private long pid;

  @Test
  void fillingIgnoresTheHistoryAndSumsAreCheap(@TempDir Path data, @TempDir Path tables)
      throws IOException {
    try (EmbeddedClickHouse server = EmbeddedClickHouse.startForTests(data)) {
      pid = server.pid();
      URI url = URI.create(server.httpUrl());
      new Migrator(
              MigrationSettings.of(url, server.user(), server.password(), server.analystPassword()))
          .migrate();
      client =
          new ClickHouseClient(url, server.user(), server.password(), "hookline")
              .withTimeout(TIMEOUT);
      Files.writeString(tables.resolve("payments.yaml"), TABLE);
      new UserTableMigrator(client, System.out::println).apply(tables, "");
      client.execute(Sql.of("SYSTEM STOP MERGES"));
      compareHistories(/* withTimes= */ false);
      compareHistories(/* withTimes= */ true);
      compareSums();
    }
    report.text().forEach(line -> System.out.println("RESULT " + line));
    assertThat(report.met()).as("all goals are met").isTrue();
  }

  private void compareHistories(boolean withTimes) {
    String name = withTimes ? "with times: " : "without times: ";
    double oneMonth = millisToAdd(1, withTimes);
    double twelveMonths = millisToAdd(12, withTimes);
    report.add(name + "1,000 events after 1 month, CPU ms", oneMonth);
    report.add(name + "1,000 events after 12 months, CPU ms", twelveMonths);
    report.atMost(name + "12 months / 1 month", twelveMonths / oneMonth, 1.5);
  }

  /** Stores a new history, and returns the mean time to add 1,000 events as the worker does. */
  private double millisToAdd(int months, boolean withTimes) {
    client.execute(Sql.of("TRUNCATE TABLE normalized_events"));
    client.execute(Sql.of("TRUNCATE TABLE typed_payments"));
    Sql events = Sql.of(EVENTS).bind("with_times", withTimes);
    for (int month = 0; month < months; month++) {
      client.execute(events.bind("months_ago", month).bind("count", EVENTS_PER_MONTH));
    }
    TypedTableFiller filler =
        new TypedTableFiller(client, TypedTables.list(client).get(0), EventPosition.read(client));
    filler.fill(EventPosition.read(client), TIMEOUT);
    double millis = 0;
    for (int round = 0; round < ROUNDS; round++) {
      client.execute(events.bind("months_ago", 0).bind("count", 1_000));
      millis += cpuMillis(() -> filler.fill(EventPosition.read(client), TIMEOUT));
    }
    assertThat(client.text("SELECT count() FROM hookline_own.payments", "TSV").strip())
        .isEqualTo(Integer.toString(months * EVENTS_PER_MONTH + ROUNDS * 1_000));
    return millis / ROUNDS;
  }

  private void compareSums() {
    assertThat(client.text(TYPED_SUM, "TSV")).isEqualTo(client.text(PAYLOAD_SUM, "TSV"));
    double payloads = 0;
    double typed = 0;
    for (int query = 0; query < QUERIES; query++) {
      payloads += cpuMillis(() -> client.text(PAYLOAD_SUM, "TSV"));
      typed += cpuMillis(() -> client.text(TYPED_SUM, "TSV"));
    }
    report.add("daily sum from payloads, CPU ms", payloads / QUERIES);
    report.add("daily sum from the typed table, CPU ms", typed / QUERIES);
    report.atLeast("payloads / typed table", payloads / typed, 10);
  }

  private double cpuMillis(Runnable work) {
    long start = CpuTimes.nanos(pid);
    work.run();
    return (CpuTimes.nanos(pid) - start) / 1e6;
  }
}
