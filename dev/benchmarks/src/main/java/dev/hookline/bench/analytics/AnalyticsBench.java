package dev.hookline.bench.analytics;

import dev.hookline.bench.BenchDatabase;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.rows.Blocks;
import dev.hookline.bench.sink.BareInserter;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.console.panel.PanelFilter;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import dev.hookline.schema.RefreshableViews;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures refreshes and panels on the history of a large organisation. */
@Command(
    name = "analytics",
    description = {
      "Measure the refresh of the metrics, and the panels.",
      "It generates two years of an organisation with 500 people and 200 repositories."
    })
public final class AnalyticsBench extends Benchmark {
  private static final String DATABASE = MigrationSettings.DEFAULT_DATABASE;
  private static final long PROGRESS_ROWS = 500_000;
  private static final int BLOCK_ROWS = 10_000;
  private static final int BLOCK_BYTES = 32_000_000;
  private static final int REFRESH_RUNS = 3;
  private static final int PANEL_RUNS = 9;

  @Option(names = "--events", paramLabel = "N", description = "Approximate number of events.")
  private long events = 10_000_000;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 1);
    try (EmbeddedClickHouse clickHouse =
        EmbeddedClickHouse.startForTests(directory.data("clickhouse"))) {
      ClickHouseClient server = BenchDatabase.create(clickHouse, DATABASE);
      // Scheduled refreshes would disturb the measurements.
      for (String view : RefreshableViews.names()) {
        server.text("ALTER TABLE " + view + " MODIFY REFRESH EVERY 1 YEAR", "TSV");
      }
      insert(clickHouse, server);
      refresh(server);
      report.add(
          "pull requests",
          (double) BenchDatabase.queryLong(server, "SELECT count() FROM v_pull_requests"));
      panels(clickHouse);
    }
  }

  private void insert(EmbeddedClickHouse clickHouse, ClickHouseClient server)
      throws IOException, InterruptedException {
    try (BareInserter inserter =
        new BareInserter(clickHouse.httpUrl(), clickHouse.writerPassword(), DATABASE)) {
      ObjectInserter objects = new ObjectInserter(server);
      Blocks blocks =
          new Blocks(
              new GeneratedHistory().events(events).peek(objects::add),
              BlockLimits.of(BLOCK_ROWS, BLOCK_BYTES));
      long rows = 0;
      for (SealedBlock block = blocks.next(); block != null; block = blocks.next()) {
        inserter.insert(EventRows.TABLE, block.token().toString(), block.frame());
        rows += block.rows();
        if (rows % PROGRESS_ROWS < block.rows()) {
          progress("inserted %,d events".formatted(rows));
        }
      }
      objects.flush();
      report.add("events", (double) rows);
    }
  }

  private void refresh(ClickHouseClient server) {
    progress("refreshing the views");
    double all = 0;
    for (String view : RefreshableViews.names()) {
      double millis = (double) median(REFRESH_RUNS, () -> refreshMillis(server, view));
      report.add("refresh of " + view + ", median ms", millis);
      all += millis;
    }
    report.atMost("refresh of all views, ms", all, 5_000);
  }

  private static long refreshMillis(ClickHouseClient server, String view) {
    for (String action : List.of("REFRESH", "WAIT")) {
      server.text("SYSTEM " + action + " VIEW " + DATABASE + "." + view, "TSV");
    }
    return BenchDatabase.queryLong(
        server,
        "SELECT last_success_duration_ms FROM system.view_refreshes WHERE view = '" + view + "'");
  }

  /** Reads each panel over the whole history, with the client of the web page. */
  private void panels(EmbeddedClickHouse clickHouse) {
    progress("reading the panels");
    Instant from = GeneratedHistory.END.minus(GeneratedHistory.SPAN);
    PanelFilter filter =
        new PanelFilter(
            GeneratedHistory.ORG, "", 0, "", from, GeneratedHistory.END, "week", ZoneId.of("UTC"));
    ClickHouseClient analyst =
        new ClickHouseClient(
            URI.create(clickHouse.httpUrl()),
            MigrationSettings.ANALYST,
            clickHouse.analystPassword(),
            DATABASE);
    for (Panel panel : Panels.all().values()) {
      long nanos =
          median(
              PANEL_RUNS,
              () -> {
                long start = System.nanoTime();
                analyst.query(panel.sql(), filter.parameters());
                return System.nanoTime() - start;
              });
      report.atMost("panel " + panel.name() + ", median ms", nanos / 1e6, 100);
    }
  }

  private static long median(int runs, LongSupplier measurement) {
    return LongStream.generate(measurement).limit(runs).sorted().toArray()[runs / 2];
  }
}
