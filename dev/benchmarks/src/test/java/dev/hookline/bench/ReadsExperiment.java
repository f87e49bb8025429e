package dev.hookline.bench;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.TableComparison;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.UserTables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A manual experiment that the build does not run. It measures ClickHouse's CPU time for an
 * analyst's usual queries, and to fill a table with a key and a rollup. Merges are running.
 */
class ReadsExperiment {

  private static final int EVENTS = Integer.getInteger("events", 5_000_000);
  private static final int FILLED_EVENTS = EVENTS / 10;
  private static final int LATE_EVENTS = 7;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String PLAIN =
      """
      source: custom-shop
      columns:
        id: {path: data.id, type: String}
        cents: {path: data.cents, type: Int64}
        status: {path: data.status, type: String}
        due: {path: data.due, type: DateTime}
      """;

  private static final String KEY = "key: [id]\ndeletedBy: [deleted]\n";

  /** Generates events so that each object has about ten, spread over a year. */
  private static final String EVENT =
      """
      WITH 'in_' || hex(sipHash64(intHash32(number) % intDiv({count:UInt32}, 10))) AS id,
          toDateTime('2025-01-01', 'UTC') + intDiv(number * 31000000, {count:UInt32}) AS time
      SELECT 'acme', if(number % 97 = 0, 'deleted', 'updated'), hex(sipHash128(number)), time, time, time, 1, ${values}
      FROM numbers({count:UInt32})""";

  private static final String INSERT =
      "INSERT INTO %s (org, event_type, event_id, payload_time, event_time, received_at, version, %s) "
          + EVENT.replace("%", "%%");

  private static final String PAYLOAD =
      """
      'custom-shop', concat('{', arrayStringConcat(arrayMap(i -> concat('"field', i, '":"', 10000000 + i * number, '",'), range(16))),
          '"data":{"id":"', id, '","cents":', number % 1000, ',"status":"open","due":', toUInt32(time),
          ',"lines":[{"sku":"A","cents":100},{"sku":"B","cents":250},{"sku":"C","cents":5}]}}') AS json, length(json)""";

  private static final String VIEW_OF_050 =
      """
      CREATE VIEW hookline_own.old_current DEFINER = hookline_auditor SQL SECURITY DEFINER AS
      SELECT int64_cents AS cents FROM (
          SELECT * FROM hookline.typed_wide FINAL WHERE isNotNull(string_id)
          ORDER BY org, string_id, event_time DESC, event_type IN ['deleted'] DESC, received_at DESC, event_id DESC
          LIMIT 1 BY org, string_id SETTINGS do_not_merge_across_partitions_select_final = 1)
      WHERE event_type != 'deleted'""";

  private static final String ROLLUP =
      "{from: %s, window: 1d, groupBy: status, columns: {cents: sum(cents), objects: uniqExact(id)}}";
  private static final String RECOUNT =
      "SELECT toStartOfDay(event_time), status, sum(cents), uniqExact(id) FROM hookline_own.wide WHERE %s GROUP BY 1, 2 ORDER BY 1, 2";

  private final Report report = new Report();
  private final Map<String, String> results = new HashMap<>();
  @TempDir private Path tables;
  private ClickHouseClient client;
  private ClickHouseClient analyst;
  private long pid;

  @Test
  void anAnswerCostsWhatItCovers(@TempDir Path data) throws IOException {
    try (EmbeddedClickHouse server = EmbeddedClickHouse.startForTests(data)) {
      pid = server.pid();
      URI url = URI.create(server.httpUrl());
      new Migrator(
              MigrationSettings.of(url, server.user(), server.password(), server.analystPassword()))
          .migrate();
      client =
          new ClickHouseClient(url, server.user(), server.password(), "hookline")
              .withTimeout(TIMEOUT);
      analyst =
          new ClickHouseClient(
                  url, EmbeddedClickHouse.ANALYST, server.analystPassword(), "hookline")
              .withTimeout(TIMEOUT);
      compareFills();
      compareQueries();
    }
    report.text().forEach(line -> System.out.println("RESULT " + line));
    assertThat(report.met()).as("all goals are met").isTrue();
  }

  /**
   * Measures queries on a wide typed table. Its rows are inserted directly, because filling 50
   * columns from payloads would take half an hour.
   */
  private void compareQueries() throws IOException {
    List<String> others = IntStream.range(0, 46).mapToObj(i -> "c" + i).toList();
    create(
        "wide",
        KEY
            + PLAIN
            + others.stream()
                .map("  %s: {path: %<s, type: String}\n"::formatted)
                .collect(joining()));
    create("daily", ROLLUP.formatted("wide"));
    String columns =
        "string_id, int64_cents, string_status, string_" + String.join(", string_", others);
    Sql insert =
        Sql.of(INSERT.formatted("typed_wide", columns) + " WHERE ${rows}")
            .with(
                "values",
                "id, number % 1000, ['open', 'paid', 'void'][number % 3 + 1]"
                    + ", 'a short text'".repeat(others.size()))
            .bind("count", EVENTS);
    client.execute(insert.with("rows", "number % 1000 != 1"));
    TableUpdater updater = new TableUpdater(client, Runnable::run, Runnable::run);
    cpuMillis("building the state and the rollup", () -> catchUp(updater));
    // One event in a thousand is late, so the parts overlap.
    client.execute(insert.with("rows", "number % 1000 = 1 AND number > " + 1000 * LATE_EVENTS));
    catchUp(updater);

    client.execute(Sql.of(VIEW_OF_050));
    String sum = "SELECT sum(cents) FROM hookline_own.wide_current";
    String oldSum = sum.replace("wide_", "old_");
    report.atMost(
        "stored state / view of 0.5.0",
        measure("stored state", sum) / measure("view of 0.5.0", oldSum),
        0.05);
    assertThat(results.get(sum)).isEqualTo(results.get(oldSum));
    measure("one object", sum + " WHERE id = 'in_' || hex(sipHash64(toUInt32(7)))");
    measure("ten objects with 50 columns", "SELECT * FROM hookline_own.wide_current LIMIT 10");

    String year = "SELECT * EXCEPT org FROM hookline_own.daily ORDER BY 1, 2";
    double recount = measure("recount", RECOUNT.formatted("true"));
    report.atMost(
        "one day / year",
        measure("one day", RECOUNT.formatted("toDate(event_time) = '2025-12-18'")) / recount,
        0.1);
    report.atMost("rollup / recount", measure("rollup", year) / recount, 0.1);
    assertThat(results.get(year)).isEqualTo(results.get(RECOUNT.formatted("true")));
    cpuMillis(
        "audit of both",
        () ->
            assertThat(
                    new UserTables(client)
                        .compareAggregates(
                            new TableComparison.Scope(Instant.now(), Optional.empty(), List.of()))
                        .examples())
                .isEmpty());

    // Without its view, the state is no longer updated.
    client.execute(Sql.of("DROP VIEW hookline_own.wide_current SYNC"));
    catchUp(updater);
    report.atMost("refresh / recount", refreshMillis(updater, insert) / recount, 0.05);
    assertThat(analyst.text(year, "TSV")).isNotEqualTo(results.get(year));
  }

  /**
   * Returns the median CPU time of a refresh after one late event. It measures several, because a
   * single refresh is too short to stand out from the server's background work.
   */
  private double refreshMillis(TableUpdater updater, Sql insert) {
    List<Double> millis = new ArrayList<>();
    for (int event = 0; event < LATE_EVENTS; event++) {
      double idle = cpuMillis("a poll without new events", updater::poll);
      client.execute(insert.with("rows", "number = " + (1000 * event + 1)));
      millis.add(cpuMillis("a poll after one late event", updater::poll) - idle);
    }
    return Benchmark.percentile(millis, 50);
  }

  private void compareFills() throws IOException {
    create("plain", PLAIN);
    double plain = fill("plain");
    create("keyed", KEY + PLAIN);
    create("daily", ROLLUP.formatted("keyed"));
    report.atMost("filling with a key and a rollup / without", fill("keyed") / plain, 1.5);
  }

  private void create(String name, String yaml) throws IOException {
    Files.writeString(tables.resolve(name + ".yaml"), yaml);
    assertThat(new UserTableMigrator(client, System.out::println).apply(tables, "")).isTrue();
  }

  private double fill(String name) throws IOException {
    TableUpdater updater = new TableUpdater(client, Runnable::run, Runnable::run);
    catchUp(updater);
    client.execute(
        Sql.of(INSERT.formatted("normalized_events", "source, payload, payload_size"))
            .with("values", PAYLOAD)
            .bind("count", FILLED_EVENTS));
    double millis = cpuMillis("filling " + name, () -> catchUp(updater));
    assertThat(client.text("SELECT count() FROM hookline_own." + name, "TSV").strip())
        .isEqualTo(Integer.toString(FILLED_EVENTS));
    Files.delete(tables.resolve(name + ".yaml"));
    Files.deleteIfExists(tables.resolve("daily.yaml"));
    Stream.of(
            "DROP DATABASE hookline_own",
            "DROP TABLE typed_" + name,
            "TRUNCATE TABLE normalized_events")
        .forEach(statement -> client.execute(Sql.of(statement)));
    return millis;
  }

  private void catchUp(TableUpdater updater) {
    long now = new UserTables(client).now();
    await()
        .atMost(Duration.ofHours(1))
        .pollInterval(Duration.ofMillis(300))
        .until(
            () -> {
              updater.poll();
              assertThat(updater.errors()).isEmpty();
              return updater.progress().stream()
                  .allMatch(table -> table.watermark().oldest() >= now);
            });
  }

  /**
   * Waits until no merge is running, so that one step's merges are not counted in the next step.
   */
  private void awaitMerges() {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .during(Duration.ofSeconds(2))
        .until(() -> client.strings(Sql.of("SELECT table FROM system.merges")).isEmpty());
  }

  private double measure(String name, String query) {
    return cpuMillis(name, () -> results.put(query, analyst.text(query, "TSV")));
  }

  private double cpuMillis(String name, Runnable work) {
    awaitMerges();
    long start = CpuTimes.nanos(pid);
    work.run();
    double millis = (CpuTimes.nanos(pid) - start) / 1e6;
    report.add(name + ", CPU ms", millis);
    return millis;
  }
}
