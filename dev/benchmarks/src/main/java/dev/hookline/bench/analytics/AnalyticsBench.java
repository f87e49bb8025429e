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

/** Measures inserts, refreshes and panels on the history of a large organisation. */
@Command(
    name = "analytics",
    description = {
      "Measure what the metrics add to inserts, their refresh, and the panels.",
      "It generates two years of an organisation with 500 people and 200 repositories."
    })
public final class AnalyticsBench extends Benchmark {
  private static final String WITH_VIEWS = MigrationSettings.DEFAULT_DATABASE;
  private static final String WITHOUT_VIEWS = "hookline_without_views";
  private static final long PROGRESS_ROWS = 500_000;
  private static final int BLOCK_ROWS = 10_000;
  private static final int REFRESH_RUNS = 3;
  private static final int PANEL_RUNS = 9;

  @Option(names = "--events", paramLabel = "N", description = "Approximate number of events.")
  private long events = 10_000_000;

  @Option(
      names = "--full-bodies",
      description = "Give GitHub's bodies their real size, about 10 kB instead of 1 kB.")
  private boolean fullBodies;

  @Option(
      names = "--block-bytes",
      paramLabel = "N",
      description = "A block ends at this size or at 10,000 rows. The sink's default is 8000000.")
  private int blockBytes = 128_000_000;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 1);
    try (EmbeddedClickHouse clickHouse =
        EmbeddedClickHouse.startForTests(directory.data("clickhouse"))) {
      ClickHouseClient server = BenchDatabase.create(clickHouse, WITH_VIEWS);
      ClickHouseClient baseline = BenchDatabase.create(clickHouse, WITHOUT_VIEWS);
      // Both databases keep fill_events_by_hour, which is no object view.
      String views =
          "SELECT name FROM system.tables WHERE engine = 'MaterializedView'"
              + " AND name <> 'fill_events_by_hour' AND database = currentDatabase()";
      for (String view : baseline.text(views, "TSV").lines().toList()) {
        baseline.text("DROP TABLE " + view + " SYNC", "TSV");
      }
      // Scheduled refreshes would disturb the measurements.
      for (String view : RefreshableViews.names()) {
        server.text("ALTER TABLE " + view + " MODIFY REFRESH EVERY 1 YEAR", "TSV");
      }
      insert(clickHouse);
      server.text("DROP DATABASE " + WITHOUT_VIEWS + " SYNC", "TSV");
      refresh(server);
      report.add(
          "pull requests",
          (double) BenchDatabase.queryLong(server, "SELECT count() FROM v_pull_requests"));
      panels(clickHouse);
    }
  }

  /** Each block goes into both databases, so that changes of the machine's speed affect both. */
  private void insert(EmbeddedClickHouse clickHouse) throws IOException, InterruptedException {
    try (BareInserter with = inserter(clickHouse, WITH_VIEWS);
        BareInserter without = inserter(clickHouse, WITHOUT_VIEWS)) {
      GeneratedHistory history = new GeneratedHistory(fullBodies);
      Blocks blocks = new Blocks(history.events(events), BlockLimits.of(BLOCK_ROWS, blockBytes));
      long rows = 0;
      long nanosWith = 0;
      long nanosWithout = 0;
      long count = 0;
      for (SealedBlock block = blocks.next(); block != null; block = blocks.next()) {
        if (count++ % 2 == 0) {
          nanosWithout += timeInsert(without, block);
          nanosWith += timeInsert(with, block);
        } else {
          nanosWith += timeInsert(with, block);
          nanosWithout += timeInsert(without, block);
        }
        rows += block.rows();
        if (rows % PROGRESS_ROWS < block.rows()) {
          progress("inserted %,d events".formatted(rows));
        }
      }
      report.add("events", (double) rows);
      report.add("rows per block", (double) rows / count);
      report.add("bytes per body", (double) history.bodyBytes() / rows);
      report.add("inserts without the object views, events/s", rows * 1e9 / nanosWithout);
      report.add("inserts with the object views, events/s", rows * 1e9 / nanosWith);
      report.atMost(
          "insert time added by the object views, %", 100.0 * nanosWith / nanosWithout - 100, 60);
    }
  }

  private static BareInserter inserter(EmbeddedClickHouse clickHouse, String database) {
    return new BareInserter(clickHouse.httpUrl(), clickHouse.writerPassword(), database);
  }

  private static long timeInsert(BareInserter inserter, SealedBlock block)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    inserter.insert(EventRows.TABLE, block.token().toString(), block.frame());
    return System.nanoTime() - start;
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
      server.text("SYSTEM " + action + " VIEW " + WITH_VIEWS + "." + view, "TSV");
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
            WITH_VIEWS);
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
