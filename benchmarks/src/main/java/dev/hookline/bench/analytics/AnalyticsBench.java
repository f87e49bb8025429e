package dev.hookline.bench.analytics;

import dev.hookline.bench.sink.BenchServer;
import dev.hookline.bench.sink.BlockInserter;
import dev.hookline.devstack.clickhouse.EmbeddedClickHouse;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.Panel;
import dev.hookline.schema.Panels;
import dev.hookline.schema.RefreshableViews;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * Measures the metrics' tables on the history of a large organisation: what they add to an insert,
 * how long a refresh takes, and how fast panels are.
 */
public final class AnalyticsBench {

  private static final String WITH_VIEWS = MigrationSettings.DEFAULT_DATABASE;
  private static final String WITHOUT_VIEWS = "hookline_without_views";
  private static final long PROGRESS_ROWS = 500_000;

  private final Workload workload;
  private final Path folder;
  private final boolean keep;
  private final Consumer<String> progress;

  /**
   * A benchmark.
   *
   * @param folder for data and logs; created if missing
   * @param keep whether the data stays there
   * @param progress gets a line for each step
   */
  public AnalyticsBench(Workload workload, Path folder, boolean keep, Consumer<String> progress) {
    this.workload = workload;
    this.folder = folder;
    this.keep = keep;
    this.progress = progress;
  }

  /**
   * Takes 1 to 2 minutes for a million events.
   *
   * @throws IOException if the server refuses a statement or does not answer
   */
  public AnalyticsReport run() throws IOException, InterruptedException, ExecutionException {
    try (EmbeddedClickHouse clickHouse =
        EmbeddedClickHouse.start(folder.resolve("clickhouse"), 0)) {
      BenchServer server =
          new BenchServer(
              clickHouse.httpUrl(), EmbeddedClickHouse.WRITER, clickHouse.writerPassword());
      drop(server, WITHOUT_VIEWS);
      drop(server, WITH_VIEWS);
      try {
        return measure(clickHouse, server);
      } finally {
        if (!keep) {
          drop(server, WITHOUT_VIEWS);
          drop(server, WITH_VIEWS);
        }
      }
    }
  }

  private AnalyticsReport measure(EmbeddedClickHouse clickHouse, BenchServer server)
      throws IOException, InterruptedException, ExecutionException {
    migrate(clickHouse, WITH_VIEWS);
    migrate(clickHouse, WITHOUT_VIEWS);
    // The migrations before the object tables made one view, which both databases keep.
    for (String view :
        lines(
            server,
            "SELECT name FROM system.tables WHERE engine = 'MaterializedView'"
                + " AND name <> 'fill_events_by_hour' AND database = '"
                + WITHOUT_VIEWS
                + "'")) {
      server.run("DROP TABLE " + WITHOUT_VIEWS + "." + view + " SYNC");
    }
    // No refresh by itself, which would take time from the others or be measured twice.
    for (String view : RefreshableViews.names()) {
      server.run("ALTER TABLE " + WITH_VIEWS + "." + view + " MODIFY REFRESH EVERY 1 YEAR");
    }
    AnalyticsReport.Inserts inserts = insert(clickHouse);
    drop(server, WITHOUT_VIEWS);
    Map<String, Long> refreshes = refresh(server);
    Map<String, Double> panels = panels(clickHouse);
    return new AnalyticsReport(
        inserts,
        Long.parseLong(server.run("SELECT count() FROM " + WITH_VIEWS + ".v_pull_requests")),
        refreshes,
        panels);
  }

  private static void migrate(EmbeddedClickHouse clickHouse, String database) {
    new Migrator(
            MigrationSettings.of(
                    URI.create(clickHouse.httpUrl()),
                    EmbeddedClickHouse.WRITER,
                    clickHouse.writerPassword(),
                    clickHouse.analystPassword())
                .withDatabase(database))
        .migrate();
  }

  /** Inserts each block into both databases, so that the machine's speed affects both. */
  private AnalyticsReport.Inserts insert(EmbeddedClickHouse clickHouse)
      throws IOException, InterruptedException, ExecutionException {
    try (BlockInserter with = inserter(clickHouse, WITH_VIEWS);
        BlockInserter without = inserter(clickHouse, WITHOUT_VIEWS)) {
      HistoryBlocks history = new HistoryBlocks(workload);
      long rows = 0;
      long nanosWith = 0;
      long nanosWithout = 0;
      long count = 0;
      for (List<SealedBlock> blocks = history.next(); !blocks.isEmpty(); blocks = history.next()) {
        for (SealedBlock block : blocks) {
          boolean withFirst = count++ % 2 == 1;
          if (withFirst) {
            nanosWith += nanos(with, block);
          }
          nanosWithout += nanos(without, block);
          if (!withFirst) {
            nanosWith += nanos(with, block);
          }
          rows += block.rows();
          if (rows / PROGRESS_ROWS > (rows - block.rows()) / PROGRESS_ROWS) {
            progress.accept("inserted %,d events".formatted(rows));
          }
        }
      }
      return new AnalyticsReport.Inserts(
          rows, count, history.bodyBytes(), nanosWithout / 1e9, nanosWith / 1e9);
    }
  }

  private static BlockInserter inserter(EmbeddedClickHouse clickHouse, String database) {
    return new BlockInserter(
        clickHouse.httpUrl(), EmbeddedClickHouse.WRITER, clickHouse.writerPassword(), database);
  }

  private static long nanos(BlockInserter inserter, SealedBlock block)
      throws IOException, InterruptedException, ExecutionException {
    long begun = System.nanoTime();
    inserter.insert(EventRows.TABLE, block.token().toString(), block.frame());
    return System.nanoTime() - begun;
  }

  /** Returns the median duration of each view's refresh in milliseconds. */
  private Map<String, Long> refresh(BenchServer server) throws IOException, InterruptedException {
    progress.accept("refreshing the views");
    Map<String, Long> millis = new LinkedHashMap<>();
    for (String view : RefreshableViews.names()) {
      long[] runs = new long[workload.refreshRuns()];
      for (int run = 0; run < workload.refreshRuns(); run++) {
        runs[run] = refreshMillis(server, view);
      }
      millis.put(view, median(runs));
    }
    return millis;
  }

  private static long refreshMillis(BenchServer server, String view)
      throws IOException, InterruptedException {
    for (String action : List.of("REFRESH", "WAIT")) {
      server.run("SYSTEM " + action + " VIEW " + WITH_VIEWS + "." + view);
    }
    return Long.parseLong(
        server.run(
            "SELECT last_success_duration_ms FROM system.view_refreshes WHERE view = '"
                + view
                + "'"));
  }

  private static long median(long[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }

  /** Returns the median of each panel in milliseconds. */
  private Map<String, Double> panels(EmbeddedClickHouse clickHouse)
      throws IOException, InterruptedException {
    BenchServer analyst =
        new BenchServer(
            clickHouse.httpUrl(), EmbeddedClickHouse.ANALYST, clickHouse.analystPassword());
    Instant start = HistoryBlocks.END.minus(HistoryBlocks.SPAN);
    Map<String, String> parameters =
        Map.of(
            "database", WITH_VIEWS,
            "default_format", "JSONCompact",
            "param_org", HistoryBlocks.ORG,
            "param_repo_id", "0",
            "param_team", "",
            "param_from", Long.toString(start.getEpochSecond()),
            "param_to", Long.toString(HistoryBlocks.END.getEpochSecond()),
            "param_period", "week",
            "param_tz", "UTC");
    Map<String, Double> millis = new LinkedHashMap<>();
    progress.accept("reading the panels");
    for (Panel panel : Panels.all().values()) {
      long[] nanos = new long[workload.panelRuns()];
      for (int run = 0; run < workload.panelRuns(); run++) {
        long begun = System.nanoTime();
        analyst.run(panel.sql(), parameters);
        nanos[run] = System.nanoTime() - begun;
      }
      millis.put(panel.name(), median(nanos) / 1e6);
    }
    return millis;
  }

  private static List<String> lines(BenchServer server, String sql)
      throws IOException, InterruptedException {
    return server.run(sql).lines().toList();
  }

  private static void drop(BenchServer server, String database)
      throws IOException, InterruptedException {
    server.run("DROP DATABASE IF EXISTS " + database + " SYNC");
  }
}
