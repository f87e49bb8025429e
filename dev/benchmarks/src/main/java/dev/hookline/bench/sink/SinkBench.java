package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.Benchmark;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the throughput of Hookline's ClickHouse sink with that of Flink's JDBC sink. Each {@link
 * Variant} runs in a new process against a new table, and a lost or duplicate row fails the
 * benchmark.
 */
@Command(
    name = "sink",
    description = "Compare the sink's throughput with that of Flink's JDBC sink.")
public final class SinkBench extends Benchmark {

  /**
   * The time allowed for a variant's process to start and finish, in addition to its warm-up and
   * measurement.
   */
  private static final Duration EXTRA_TIME = Duration.ofMinutes(8);

  private static final Sql ALLOW_MANY_PARTS =
      Sql.of(
          """
          ALTER TABLE bench_events
          MODIFY SETTING parts_to_delay_insert = 1000000, parts_to_throw_insert = 1000000""");

  private static final Sql CREATE_LARGE = Sql.of("CREATE TABLE bench_events AS normalized_events");
  private static final Sql CREATE_SMALL =
      Sql.of(
          """
          CREATE TABLE bench_events (INDEX by_ingest_block ingest_block TYPE bloom_filter GRANULARITY 1,
            event_type LowCardinality(String), event_id String, repo_id UInt64, repo_name String,
            payload_time DateTime64(3, 'UTC'), kafka_offset Int64, ingest_block UUID)
          ENGINE = MergeTree PARTITION BY toYYYYMM(payload_time) ORDER BY kafka_offset
          SETTINGS non_replicated_deduplication_window = 10000""");

  private static final Path SQL_JAR =
      ROOT.resolve("sink-clickhouse-sql/target/shaded/sink-clickhouse-sql.jar");

  private static final ObjectMapper JSON = new ObjectMapper();

  @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
  private int seconds = 30;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      description = "Seconds of warm-up before each measurement.")
  private int warmup = 15;

  private EmbeddedClickHouse server;
  private ClickHouseClient client;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--warmup", warmup, 1);
    requireAtLeast("--seconds", seconds, 1);
    try (EmbeddedClickHouse started =
        EmbeddedClickHouse.startForTests(directory.data("clickhouse"))) {
      server = started;
      URI url = URI.create(server.httpUrl());
      new Migrator(
              MigrationSettings.of(url, server.user(), server.password(), server.analystPassword()))
          .migrate();
      client = new ClickHouseClient(url, server.user(), server.password(), VariantTask.DATABASE);
      compareLargeRows(directory);
      compareSmallRows(directory);
    }
  }

  private void compareLargeRows(DataDirectory directory) throws IOException, InterruptedException {
    double sql = run(Variant.SQL_1S, RowSize.LARGE, directory);
    double dataStream = run(Variant.EXACTLY_ONCE_1S, RowSize.LARGE, directory);
    run(Variant.AT_LEAST_ONCE, RowSize.LARGE, directory);
    double jdbc = run(Variant.JDBC, RowSize.LARGE, directory);
    report.atLeast("exactly_once_1s / jdbc", dataStream / jdbc, 3);
    report.add("sql_1s / exactly_once_1s", sql / dataStream);
    report.atLeast("sql_1s / jdbc", sql / jdbc, 3);
  }

  private void compareSmallRows(DataDirectory directory) throws IOException, InterruptedException {
    double sql = run(Variant.SQL_1S, RowSize.SMALL, directory);
    double jdbc = run(Variant.JDBC, RowSize.SMALL, directory);
    double dataStream = run(Variant.EXACTLY_ONCE_1S, RowSize.SMALL, directory);
    report.add("small_sql_1s / small_exactly_once_1s", sql / dataStream);
    report.add("small_sql_1s / small_jdbc", sql / jdbc);
  }

  /** Runs one variant, and reports and returns its rows per second. */
  private double run(Variant variant, RowSize size, DataDirectory directory)
      throws IOException, InterruptedException {
    String label = (size == RowSize.SMALL ? "small_" : "") + variant.label();
    progress(label);
    client.execute(size == RowSize.SMALL ? CREATE_SMALL : CREATE_LARGE);
    // Merges would slow down a fast variant more than a slow one.
    client.execute(Sql.of("SYSTEM STOP MERGES bench_events"));
    client.execute(ALLOW_MANY_PARTS);
    String files = directory.data(label).toString();
    VariantTask task =
        new VariantTask(
            variant,
            size,
            server.httpUrl(),
            server.writerPassword(),
            variant.wholeIntervals(warmup),
            variant.wholeIntervals(seconds),
            files);
    VariantTask.Result result = runInChildProcess(task);
    verifyRows(variant, result.rowsWritten());
    client.execute(Sql.of("DROP TABLE bench_events SYNC"));
    report.add(label + ": rows/s", result.rowsPerSecond());
    FileTree.delete(Path.of(files));
    return result.rowsPerSecond();
  }

  private void verifyRows(Variant variant, long rowsWritten) {
    long rows = client.one(Sql.of("SELECT count() FROM bench_events"), Long.class);
    // The offset is the row's number, and a bitmap counts millions of them exactly in little
    // memory.
    long distinct =
        client.one(
            Sql.of("SELECT groupBitmap(toUInt32(kafka_offset)) FROM bench_events"), Long.class);
    if (rows != rowsWritten || distinct != rows) {
      throw HooklineException.error(
          "%s wrote %d rows, but the table has %d, %d of them distinct"
              .formatted(variant.label(), rowsWritten, rows, distinct));
    }
  }

  private VariantTask.Result runInChildProcess(VariantTask task)
      throws IOException, InterruptedException {
    Files.createDirectories(Path.of(task.directory()));
    JSON.writeValue(task.file("task.json").toFile(), task);
    List<String> command =
        List.of(
            Jvm.JAVA.toString(),
            task.size() == RowSize.SMALL ? "-Xmx512m" : "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--class-path=" + System.getProperty("java.class.path") + ":" + SQL_JAR,
            VariantMain.class.getName(),
            task.file("task.json").toString());
    String name = task.variant().label();
    try (ChildProcess process =
        ChildProcess.builder(name, command).log(task.file("process.log")).start()) {
      if (!process.awaitExit(EXTRA_TIME.plusSeconds(warmup).plusSeconds(seconds))) {
        throw HooklineException.error(name + " timed out; see " + process.log());
      }
      if (process.exitCode() != 0) {
        throw HooklineException.error(
            name + " failed; see " + process.log() + "\n" + process.logTail());
      }
    }
    return JSON.readValue(task.file("result.json").toFile(), VariantTask.Result.class);
  }
}
