package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.BenchFailure;
import dev.hookline.devstack.FileTree;
import dev.hookline.devstack.clickhouse.EmbeddedClickHouse;
import dev.hookline.devstack.process.ChildProcess;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the variants in turn, in several rounds, so that changes of the machine's speed affect all
 * of them. Each run has a new table and a new process. It fails if the table lacks a row or has a
 * duplicate.
 */
public final class SinkBench {
  /** For start, preparation and end of a run. */
  private static final Duration EXTRA_TIME = Duration.ofMinutes(8);

  private static final String DATABASE = MigrationSettings.DEFAULT_DATABASE;
  private static final String MODEL = DATABASE + ".normalized_events";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final SinkBenchSettings settings;
  private final Consumer<String> progress;

  /**
   * A benchmark.
   *
   * @param progress gets a line for each run
   */
  public SinkBench(SinkBenchSettings settings, Consumer<String> progress) {
    this.settings = settings;
    this.progress = progress;
  }

  /**
   * Takes minutes.
   *
   * @throws BenchFailure if a variant fails, or its table has other rows than its input
   * @throws IOException if a file cannot be written or the server does not answer
   */
  public SinkReport run() throws IOException, InterruptedException {
    Files.createDirectories(settings.folder());
    Map<Variant, List<VariantRun>> runs = new EnumMap<>(Variant.class);
    try (EmbeddedClickHouse clickHouse =
        EmbeddedClickHouse.start(settings.folder().resolve("clickhouse"), 0)) {
      BenchServer server =
          new BenchServer(
              clickHouse.httpUrl(), EmbeddedClickHouse.WRITER, clickHouse.writerPassword());
      new Migrator(
              MigrationSettings.of(
                  URI.create(clickHouse.httpUrl()),
                  EmbeddedClickHouse.WRITER,
                  clickHouse.writerPassword(),
                  clickHouse.analystPassword()))
          .migrate();
      for (int round = 1; round <= settings.rounds(); round++) {
        for (Variant variant : settings.variants()) {
          progress.accept("round " + round + " of " + settings.rounds() + ": " + variant.label());
          VariantRun run = run(clickHouse, server, variant, round);
          runs.computeIfAbsent(variant, any -> new ArrayList<>()).add(run);
        }
      }
    }
    return SinkReport.of(runs);
  }

  private VariantRun run(
      EmbeddedClickHouse clickHouse, BenchServer server, Variant variant, int round)
      throws IOException, InterruptedException {
    String table = "bench_" + variant.label();
    Path folder = settings.folder().resolve(variant.label() + "-" + round);
    Files.createDirectories(folder);
    server.run("DROP TABLE IF EXISTS " + DATABASE + "." + table + " SYNC");
    server.run("CREATE TABLE " + DATABASE + "." + table + " AS " + MODEL);
    if (!settings.merges()) {
      stopMerges(server, DATABASE + "." + table);
    }
    VariantTask task =
        new VariantTask(
            variant,
            clickHouse.httpUrl(),
            EmbeddedClickHouse.WRITER,
            clickHouse.writerPassword(),
            clickHouse.pid(),
            DATABASE,
            table,
            settings.warmupSeconds(),
            settings.seconds(),
            settings.parallelism(),
            settings.rowsPerSecond(),
            settings.maxUncommittedBytes(),
            folder.toString());
    VariantRun run = runInProcess(task, folder);
    verify(server, variant, DATABASE + "." + table, run.rowsWritten());
    server.run("DROP TABLE " + DATABASE + "." + table + " SYNC");
    FileTree.delete(folder);
    return run;
  }

  /** Also stops the server from delaying inserts because of the many parts. */
  private static void stopMerges(BenchServer server, String table)
      throws IOException, InterruptedException {
    server.run("SYSTEM STOP MERGES " + table);
    server.run(
        "ALTER TABLE "
            + table
            + " MODIFY SETTING parts_to_delay_insert = 1000000, parts_to_throw_insert = 1000000");
  }

  private VariantRun runInProcess(VariantTask task, Path folder)
      throws IOException, InterruptedException {
    Path file = folder.resolve("task.json");
    JSON.writeValue(file.toFile(), task);
    Duration limit = EXTRA_TIME.plusSeconds(task.warmupSeconds() + (long) task.seconds());
    try (ChildProcess process =
        ChildProcess.builder(task.variant().label(), command(file))
            .log(folder.resolve("process.log"))
            .start()) {
      if (!process.awaitExit(limit)) {
        throw new BenchFailure(
            task.variant().label() + " did not end within " + limit + ", see " + process.log());
      }
      if (process.exitCode() != 0) {
        throw new BenchFailure(
            task.variant().label() + " failed, see " + process.log() + "\n" + process.logTail());
      }
    }
    return JSON.readValue(task.resultFile().toFile(), VariantRun.class);
  }

  private List<String> command(Path task) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Xmx" + settings.heapMib() + "m");
    command.add("-XX:+UseSerialGC");
    command.add("-XX:+ExitOnOutOfMemoryError");
    command.add("--add-opens=java.base/java.util=ALL-UNNAMED");
    command.add("--add-opens=java.base/java.lang=ALL-UNNAMED");
    command.addAll(settings.jvmArguments());
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add(VariantMain.class.getName());
    command.add(task.toString());
    return command;
  }

  private static void verify(BenchServer server, Variant variant, String table, long expected)
      throws IOException, InterruptedException {
    String[] counts =
        server.run("SELECT count(), uniqExact(event_id) FROM " + table).split("\t", -1);
    long rows = Long.parseLong(counts[0]);
    long distinct = Long.parseLong(counts[1]);
    if (rows != expected || distinct != expected) {
      throw new BenchFailure(
          "%s: %d rows were written, and the table has %d, %d of them distinct"
              .formatted(variant.label(), expected, rows, distinct));
    }
  }
}
