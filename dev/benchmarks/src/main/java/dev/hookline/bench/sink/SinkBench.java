package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.BenchDatabase;
import dev.hookline.bench.BenchException;
import dev.hookline.bench.Benchmark;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.standalone.servers.DataDirectory;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the variants in turn, in several rounds, so that changes of the machine's speed affect all
 * of them. Each run has a new table and a new process. A lost or duplicate row fails the benchmark.
 */
@Command(
    name = "sink",
    description = "Compare the sink's throughput with the client and with JDBC.")
public final class SinkBench extends Benchmark {

  /** For the start, the preparation and the end of a run. */
  private static final Duration EXTRA_TIME = Duration.ofMinutes(8);

  private static final ObjectMapper JSON = new ObjectMapper();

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
      description = {
        "a: client-v2 with prepared blocks",
        "b: exactly-once, with a checkpoint every 1 s and every 5 s",
        "c: at-least-once",
        "d: Flink's JDBC sink"
      })
  private List<String> variants = List.of("a", "b", "c", "d");

  @Option(names = "--rate", paramLabel = "ROWS", description = "Rows per second; 0: no limit.")
  private long rate;

  /** More than the sink's default, which would limit the throughput with a checkpoint every 5 s. */
  @Option(names = "--uncommitted", paramLabel = "BYTES", description = "Sets maxUncommittedBytes.")
  private long uncommitted = 128_000_000;

  @Option(names = "--heap", paramLabel = "MIB", description = "Heap of the writing process.")
  private int heap = 1024;

  @Option(names = "--merges", description = "Allow merges, which slow down a fast variant more.")
  private boolean merges;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--rounds", rounds, 1);
    requireAtLeast("--warmup", warmup, 0);
    requireAtLeast("--seconds", seconds, 1);
    requireAtLeast("--heap", heap, 64);
    List<Variant> selected = Variant.ofLetters(variants);
    Map<Variant, List<VariantResult>> results = new EnumMap<>(Variant.class);
    try (EmbeddedClickHouse server =
        EmbeddedClickHouse.startForTests(directory.data("clickhouse"))) {
      ClickHouseClient sql = BenchDatabase.create(server, VariantTask.DATABASE);
      for (int round = 1; round <= rounds; round++) {
        for (Variant variant : selected) {
          progress("round %d of %d: %s".formatted(round, rounds, variant.label()));
          Path files = directory.data(variant.label());
          VariantTask task =
              new VariantTask(
                  variant,
                  server.httpUrl(),
                  server.writerPassword(),
                  server.pid(),
                  warmup,
                  seconds,
                  rate,
                  uncommitted,
                  files.toString());
          results.computeIfAbsent(variant, key -> new ArrayList<>()).add(run(task, sql));
          FileTree.delete(files);
        }
      }
    }
    SinkFigures.addTo(report, results);
  }

  private VariantResult run(VariantTask task, ClickHouseClient sql)
      throws IOException, InterruptedException {
    String table = VariantTask.TABLE;
    sql.text("CREATE TABLE " + table + " AS " + EventRows.TABLE, "TSV");
    if (!merges) {
      sql.text("SYSTEM STOP MERGES " + table, "TSV");
      String manyParts = "parts_to_delay_insert = 1000000, parts_to_throw_insert = 1000000";
      sql.text("ALTER TABLE " + table + " MODIFY SETTING " + manyParts, "TSV");
    }
    VariantResult result = runInChildProcess(task);
    long rows = BenchDatabase.queryLong(sql, "SELECT count() FROM " + table);
    long distinct = BenchDatabase.queryLong(sql, "SELECT uniqExact(event_id) FROM " + table);
    if (rows != result.rowsWritten() || distinct != rows) {
      throw new BenchException(
          "%s wrote %d rows, but the table has %d, %d of them distinct"
              .formatted(task.variant().label(), result.rowsWritten(), rows, distinct));
    }
    sql.text("DROP TABLE " + table + " SYNC", "TSV");
    return result;
  }

  private VariantResult runInChildProcess(VariantTask task)
      throws IOException, InterruptedException {
    Files.createDirectories(Path.of(task.directory()));
    JSON.writeValue(task.file("task.json").toFile(), task);
    List<String> command =
        List.of(
            Jvm.JAVA.toString(),
            "-Xmx" + heap + "m",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--class-path=" + System.getProperty("java.class.path"),
            VariantMain.class.getName(),
            task.file("task.json").toString());
    String name = task.variant().label();
    try (ChildProcess process =
        ChildProcess.builder(name, command).log(task.file("process.log")).start()) {
      if (!process.awaitExit(EXTRA_TIME.plusSeconds(warmup).plusSeconds(seconds))) {
        throw new BenchException(name + " timed out; see " + process.log());
      }
      if (process.exitCode() != 0) {
        throw new BenchException(name + " failed; see " + process.log() + "\n" + process.logTail());
      }
    }
    return JSON.readValue(task.file("result.json").toFile(), VariantResult.class);
  }
}
