package dev.hookline.bench;

import static java.util.stream.Collectors.joining;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.traffic.Polling;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.UserTables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures ClickHouse's CPU time for an analyst's usual queries, while merges are running. */
@Command(
    name = "queries",
    description =
        "Measure the CPU time of queries on a typed table, its current state and a rollup.")
public final class QueriesBench extends Benchmark {

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String TABLE =
      """
      source: custom-shop
      key: [id]
      deletedBy: [deleted]
      columns:
        id: {path: data.id, type: String}
        cents: {path: data.cents, type: Int64}
        status: {path: data.status, type: String}
        due: {path: data.due, type: DateTime}
      """;

  /** Generates events so that each object has about ten, spread over a year. */
  private static final String INSERT =
      """
      INSERT INTO typed_wide (org, event_type, event_id, payload_time, event_time, received_at, version,
          string_id, int64_cents, string_status, ${columns})
      WITH 'in_' || hex(sipHash64(intHash32(number) % intDiv({count:UInt32}, 10))) AS id,
          toDateTime('2025-01-01', 'UTC') + intDiv(number * 31000000, {count:UInt32}) AS time
      SELECT 'acme', if(number % 97 = 0, 'deleted', 'updated'), hex(sipHash128(number)), time, time, time, 1,
          id, number % 1000, ['open', 'paid', 'void'][number % 3 + 1], ${values}
      FROM numbers({count:UInt32}) WHERE ${rows}""";

  private static final String ROLLUP =
      "{from: wide, window: 1d, groupBy: status, columns: {cents: sum(cents), objects: uniqExact(id)}}";
  private static final String RECOUNT =
      "SELECT toStartOfDay(event_time), status, sum(cents), uniqExact(id) FROM hookline_own.wide WHERE %s GROUP BY 1, 2 ORDER BY 1, 2";

  @Option(names = "--events", paramLabel = "N", description = "The number of events in the table.")
  private int events = 5_000_000;

  private ClickHouseClient client;
  private ClickHouseClient analyst;
  private long pid;

  @Override
  protected void measure(DataDirectory directory) throws IOException {
    requireAtLeast("--events", events, 10_000);
    try (EmbeddedClickHouse server =
        EmbeddedClickHouse.startForTests(directory.data("clickhouse"))) {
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
      fill(Files.createDirectories(directory.data("tables")));
      compareQueries();
    }
  }

  /**
   * Creates a typed table of 50 columns and its rollup. The rows are inserted directly, because
   * filling that many columns from payloads would take half an hour.
   */
  private void fill(Path tables) throws IOException {
    List<String> others = IntStream.range(0, 46).mapToObj(i -> "c" + i).toList();
    String otherColumns =
        others.stream().map("  %s: {path: %<s, type: String}\n"::formatted).collect(joining());
    Files.writeString(tables.resolve("wide.yaml"), TABLE + otherColumns);
    Files.writeString(tables.resolve("daily.yaml"), ROLLUP);
    if (!new UserTableMigrator(client, this::progress).apply(tables, "")) {
      throw HooklineException.error("the tables could not be created");
    }
    Sql insert =
        Sql.of(INSERT)
            .with("columns", "string_" + String.join(", string_", others))
            .with("values", String.join(", ", Collections.nCopies(others.size(), "'a short text'")))
            .bind("count", events);
    client.execute(insert.with("rows", "number % 1000 != 1"));
    TableUpdater updater = new TableUpdater(client, Runnable::run, Runnable::run);
    cpuMillis("building the state and the rollup", () -> catchUp(updater));
    // One event in a thousand is late, so the parts overlap.
    client.execute(insert.with("rows", "number % 1000 = 1"));
    catchUp(updater);
  }

  private void compareQueries() {
    query("a sum over the state", "SELECT sum(cents) FROM hookline_own.wide_current");
    query("ten objects with 50 columns", "SELECT * FROM hookline_own.wide_current LIMIT 10");
    String recount = RECOUNT.formatted("true");
    String rollup = "SELECT * EXCEPT org FROM hookline_own.daily ORDER BY 1, 2";
    double year = query("recount of the year", recount);
    double day = query("one day", RECOUNT.formatted("toDate(event_time) = '2025-12-18'"));
    report.atMost("one day / year", day / year, 0.1);
    report.atMost("rollup / recount", query("rollup", rollup) / year, 0.1);
    if (!analyst.text(rollup, "TSV").equals(analyst.text(recount, "TSV"))) {
      throw HooklineException.error("the rollup differs from a recount");
    }
  }

  private void catchUp(TableUpdater updater) {
    long now = new UserTables(client).now();
    Polling.await("the state and the rollup", Duration.ofHours(1))
        .pollInterval(Duration.ofMillis(300))
        .until(
            () -> {
              updater.poll();
              if (!updater.errors().isEmpty()) {
                throw HooklineException.error("the update failed: " + updater.errors());
              }
              return updater.progress().stream()
                  .allMatch(table -> table.watermark().oldest() >= now);
            });
  }

  /**
   * Waits until no merge is running, so that one step's merges are not counted in the next step.
   */
  private void awaitMerges() {
    Polling.await("the end of merges", TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .during(Duration.ofSeconds(2))
        .until(() -> client.strings(Sql.of("SELECT table FROM system.merges")).isEmpty());
  }

  private double query(String name, String query) {
    return cpuMillis(name, () -> analyst.text(query, "TSV"));
  }

  private double cpuMillis(String name, Runnable work) {
    progress(name);
    awaitMerges();
    long start = CpuTimes.nanos(pid);
    work.run();
    double millis = (CpuTimes.nanos(pid) - start) / 1e6;
    report.add(name + ", CPU ms", millis);
    return millis;
  }
}
