package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.BenchDatabase;
import dev.hookline.bench.BenchFailure;
import dev.hookline.bench.StackBench;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Runs the variants in turn, in several rounds, so that changes of the machine's speed affect all
 * of them. Each run has a new table and a new process. It fails if the table lacks a row or has a
 * duplicate.
 */
@Command(
    name = "sink",
    description = "Compare the throughput of the sink with the client and with JDBC.",
    footer = {
      "",
      "Variants: a: client-v2 with prepared blocks; b: the sink in exactly-once mode, with a"
          + " checkpoint every 1 s and every 5 s; c: the sink in at-least-once mode; d: Flink's JDBC"
          + " sink.",
      "Exit code: 0 if all goals are met, 1 if one is missed, 2 if a variant failed or lost rows."
    },
    mixinStandardHelpOptions = true,
    showDefaultValues = true)
public final class SinkBench implements Callable<Integer> {
  /** For start, preparation and end of a run. */
  private static final Duration EXTRA_TIME = Duration.ofMinutes(8);

  private static final String DATABASE = MigrationSettings.DEFAULT_DATABASE;
  private static final Path FOLDER =
      Path.of(System.getProperty("hookline.root", "."), "target", "bench").toAbsolutePath();
  private static final ObjectMapper JSON = new ObjectMapper();

  @Spec private CommandSpec spec;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
  private int seconds = 30;

  @Option(names = "--warmup", paramLabel = "N", description = "Seconds before each measurement.")
  private int warmup = 15;

  @Option(names = "--rounds", paramLabel = "N", description = "Runs of each variant.")
  private int rounds = 1;

  @Option(
      names = "--variants",
      paramLabel = "LETTERS",
      split = ",",
      description = "Which variants to run.")
  private List<String> variants = List.of("a", "b", "c", "d");

  @Option(names = "--rate", paramLabel = "ROWS", description = "Rows per second; 0: no limit.")
  private long rate;

  /** More than the sink's default, which would limit the throughput with a checkpoint every 5 s. */
  @Option(
      names = "--uncommitted",
      paramLabel = "BYTES",
      description = "The sink's maxUncommittedBytes.")
  private long uncommitted = 128_000_000;

  @Option(names = "--heap", paramLabel = "MIB", description = "Heap of the writing process.")
  private int heap = 1024;

  @Option(
      names = "--merges",
      description = "Let the server merge parts, which takes more time after a fast variant.")
  private boolean merges;

  @Override
  public Integer call() throws IOException, InterruptedException {
    StackBench.requireAtLeast("--rounds", rounds, 1);
    StackBench.requireAtLeast("--warmup", warmup, 0);
    StackBench.requireAtLeast("--seconds", seconds, 1);
    StackBench.requireAtLeast("--heap", heap, 64);
    SinkReport report = measure(Variant.ofLetters(variants));
    List<String> lines = json ? List.of(JSON.writeValueAsString(report)) : report.text();
    lines.forEach(spec.commandLine().getOut()::println);
    return report.met() ? 0 : 1;
  }

  private SinkReport measure(List<Variant> chosen) throws IOException, InterruptedException {
    Map<Variant, List<VariantRun>> runs = new EnumMap<>(Variant.class);
    try (EmbeddedClickHouse clickHouse =
        EmbeddedClickHouse.start(FOLDER.resolve("clickhouse"), 0)) {
      ClickHouseClient server = BenchDatabase.create(clickHouse, DATABASE);
      for (int round = 1; round <= rounds; round++) {
        for (Variant variant : chosen) {
          spec.commandLine()
              .getErr()
              .printf("bench: round %d of %d: %s%n", round, rounds, variant.label());
          VariantRun run = run(clickHouse, server, variant, round);
          runs.computeIfAbsent(variant, any -> new ArrayList<>()).add(run);
        }
      }
    }
    return SinkReport.of(runs);
  }

  private VariantRun run(
      EmbeddedClickHouse clickHouse, ClickHouseClient server, Variant variant, int round)
      throws IOException, InterruptedException {
    String table = "bench_" + variant.label();
    Path folder = FOLDER.resolve(variant.label() + "-" + round);
    Files.createDirectories(folder);
    server.text("DROP TABLE IF EXISTS " + table + " SYNC", "TSV");
    server.text("CREATE TABLE " + table + " AS " + EventRows.TABLE, "TSV");
    if (!merges) {
      stopMerges(server, table);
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
            warmup,
            seconds,
            rate,
            uncommitted,
            folder.toString());
    VariantRun run = runInProcess(task, folder);
    verify(server, variant, table, run.rowsWritten());
    server.text("DROP TABLE " + table + " SYNC", "TSV");
    FileTree.delete(folder);
    return run;
  }

  /** Also stops the server from delaying inserts because of the many parts. */
  private static void stopMerges(ClickHouseClient server, String table) {
    server.text("SYSTEM STOP MERGES " + table, "TSV");
    server.text(
        "ALTER TABLE "
            + table
            + " MODIFY SETTING parts_to_delay_insert = 1000000, parts_to_throw_insert = 1000000",
        "TSV");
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
    command.add(Jvm.JAVA.toString());
    command.add("-Xmx" + heap + "m");
    command.add("-XX:+UseSerialGC");
    command.add("-XX:+ExitOnOutOfMemoryError");
    command.add("--add-opens=java.base/java.util=ALL-UNNAMED");
    command.add("--add-opens=java.base/java.lang=ALL-UNNAMED");
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add(VariantMain.class.getName());
    command.add(task.toString());
    return command;
  }

  private static void verify(
      ClickHouseClient server, Variant variant, String table, long expected) {
    String[] counts =
        server
            .text("SELECT count(), uniqExact(event_id) FROM " + table, "TSV")
            .strip()
            .split("\t", -1);
    long rows = Long.parseLong(counts[0]);
    long distinct = Long.parseLong(counts[1]);
    if (rows != expected || distinct != expected) {
      throw new BenchFailure(
          "%s: %d rows were written, and the table has %d, %d of them distinct"
              .formatted(variant.label(), expected, rows, distinct));
    }
  }
}
