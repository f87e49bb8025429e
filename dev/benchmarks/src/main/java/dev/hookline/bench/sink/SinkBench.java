package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.GcLog;
import dev.hookline.bench.sink.VariantTask.Checkpoint;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the throughput of Hookline's ClickHouse sink with that of other ways to write to
 * ClickHouse. Each {@link Variant} runs in a new process against a new table, and a lost or
 * duplicate row fails the benchmark.
 */
@Command(
    name = "sink",
    description = "Compare the sink's throughput with ClickHouse's client and with JDBC.")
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

  private static final Sql CREATE_DISTRIBUTED =
      Sql.of(
          "CREATE TABLE bench_shards AS bench_events ENGINE = Distributed(two, hookline, bench_events, cityHash64(event_id))");

  /**
   * ClickHouse's configuration for a cluster of two shards. Its ports are dummies, because the sink
   * connects to the shards by the URLs in its own settings.
   */
  private static final String CLUSTER =
      """
      <clickhouse><remote_servers><two>
        <shard><replica><host>127.0.0.1</host><port>1</port></replica></shard>
        <shard><replica><host>127.0.0.1</host><port>2</port></replica></shard>
      </two></remote_servers></clickhouse>""";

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

  @Option(
      names = "--rate",
      paramLabel = "ROWS",
      description =
          "Measure only the checkpoints of the exactly-once sink, at this many rows per"
              + " second and with ClickHouse's merges enabled.")
  private long rate;

  private EmbeddedClickHouse server;
  private String secondShard;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--warmup", warmup, 1);
    requireAtLeast("--seconds", seconds, 1);
    Path home = directory.data("clickhouse");
    Files.writeString(
        Files.createDirectories(home.resolve("conf/config.d")).resolve("shards.xml"), CLUSTER);
    try (EmbeddedClickHouse started = EmbeddedClickHouse.startForTests(home)) {
      server = started;
      URI url = URI.create(server.httpUrl());
      new Migrator(
              MigrationSettings.of(url, server.user(), server.password(), server.analystPassword()))
          .migrate();
      if (rate > 0) {
        run(Variant.EXACTLY_ONCE_1S, RowSize.LARGE, directory);
      } else {
        compareLargeRows(directory);
        compareSmallRows(directory);
      }
    }
  }

  private void compareLargeRows(DataDirectory directory) throws IOException, InterruptedException {
    double client = run(Variant.CLIENT, RowSize.LARGE, directory).rowsPerSecond();
    double sql = run(Variant.SQL_1S, RowSize.LARGE, directory).rowsPerSecond();
    double dataStream = run(Variant.EXACTLY_ONCE_1S, RowSize.LARGE, directory).rowsPerSecond();
    double exactlyOnce =
        Math.min(
            dataStream, run(Variant.EXACTLY_ONCE_5S, RowSize.LARGE, directory).rowsPerSecond());
    double atLeastOnce = run(Variant.AT_LEAST_ONCE, RowSize.LARGE, directory).rowsPerSecond();
    double jdbc = run(Variant.JDBC, RowSize.LARGE, directory).rowsPerSecond();
    report.atLeast("the slower exactly_once / client", exactlyOnce / client, 0.7);
    report.atLeast("at_least_once / client", atLeastOnce / client, 0.75);
    report.atLeast("the slower exactly_once / jdbc", exactlyOnce / jdbc, 3);
    report.atLeast("sql_1s / exactly_once_1s", sql / dataStream, 0.8);
    report.atLeast("sql_1s / jdbc", sql / jdbc, 3);
  }

  private void compareSmallRows(DataDirectory directory) throws IOException, InterruptedException {
    double sql = run(Variant.SQL_1S, RowSize.SMALL, directory).rowsPerSecond();
    double jdbc = run(Variant.JDBC, RowSize.SMALL, directory).rowsPerSecond();
    double everyMinute = run(Variant.EXACTLY_ONCE_60S, RowSize.SMALL, directory).rowsPerSecond();
    VariantTask.Result everySecond = run(Variant.EXACTLY_ONCE_1S, RowSize.SMALL, directory);
    report.atLeast("small_sql_1s / small_exactly_once_1s", sql / everySecond.rowsPerSecond(), 0.8);
    report.atLeast("small_sql_1s / small_jdbc", sql / jdbc, 3);
    report.atLeast(
        "small_exactly_once_60s / small_exactly_once_1s",
        everyMinute / everySecond.rowsPerSecond(),
        0.8);

    Path home = directory.data("second-shard");
    Password.prepareAll(
        new DataDirectory(home), Map.of("HOOKLINE_WRITER_PASSWORD", server.writerPassword()));
    try (EmbeddedClickHouse second = EmbeddedClickHouse.startForTests(home)) {
      secondShard = second.httpUrl();
      client(secondShard, "default").execute(Sql.of("CREATE DATABASE hookline"));
      double micros = run(Variant.TWO_SHARDS_1S, RowSize.SMALL, directory).writerMicrosPerRow();
      report.atMost(
          "CPU of the writer, small_two_shards_1s / small_exactly_once_1s",
          micros / everySecond.writerMicrosPerRow(),
          1.2);
    }
  }

  /** Runs one variant, and reports its figures. */
  private VariantTask.Result run(Variant variant, RowSize size, DataDirectory directory)
      throws IOException, InterruptedException {
    String label = (size == RowSize.SMALL ? "small_" : "") + variant.label();
    progress(label);
    boolean sharded = variant == Variant.TWO_SHARDS_1S;
    List<String> urls =
        sharded ? List.of(server.httpUrl(), secondShard) : List.of(server.httpUrl());
    List<ClickHouseClient> shards =
        urls.stream().map(url -> client(url, VariantTask.DATABASE)).toList();
    for (ClickHouseClient shard : shards) {
      shard.execute(size == RowSize.SMALL ? CREATE_SMALL : CREATE_LARGE);
      if (rate == 0) {
        // Merges would slow down a fast variant more than a slow one.
        shard.execute(Sql.of("SYSTEM STOP MERGES bench_events"));
        shard.execute(ALLOW_MANY_PARTS);
      }
    }
    if (sharded) {
      shards.get(0).execute(CREATE_DISTRIBUTED);
    }
    String files = directory.data(label).toString();
    VariantTask task =
        new VariantTask(
            variant,
            size,
            String.join(";", urls),
            server.writerPassword(),
            server.pid(),
            variant.wholeIntervals(warmup),
            variant.wholeIntervals(seconds),
            rate,
            files);
    VariantTask.Result result = runInChildProcess(task);
    verifyRows(variant, result.rowsWritten(), shards);
    shards.forEach(shard -> shard.execute(Sql.of("DROP TABLE bench_events SYNC")));
    addFigures(label + ": ", result, new GcLog(task.file("gc.log")));
    FileTree.delete(Path.of(files));
    return result;
  }

  private ClickHouseClient client(String url, String database) {
    return new ClickHouseClient(URI.create(url), server.user(), server.password(), database);
  }

  private static void verifyRows(Variant variant, long rowsWritten, List<ClickHouseClient> shards) {
    long rows = 0;
    long distinct = 0;
    for (ClickHouseClient shard : shards) {
      rows += shard.one(Sql.of("SELECT count() FROM bench_events"), Long.class);
      // The offset is the row's number, and a bitmap counts millions of them exactly in little
      // memory.
      distinct +=
          shard.one(
              Sql.of("SELECT groupBitmap(toUInt32(kafka_offset)) FROM bench_events"), Long.class);
    }
    // The CLIENT variant repeats its prepared rows, so it is expected to have duplicates.
    if (rows != rowsWritten || (distinct != rows && variant != Variant.CLIENT)) {
      throw HooklineException.error(
          "%s wrote %d rows, but the table has %d, %d of them distinct"
              .formatted(variant.label(), rowsWritten, rows, distinct));
    }
  }

  private void addFigures(String prefix, VariantTask.Result result, GcLog gcLog)
      throws IOException {
    report.add(prefix + "rows/s", result.rowsPerSecond());
    if (!result.checkpoints().isEmpty()) {
      List<Double> millis = result.checkpoints().stream().map(Checkpoint::millis).toList();
      List<Double> sizes = result.checkpoints().stream().map(Checkpoint::mebibytes).toList();
      report.add(prefix + "median checkpoint, ms", percentile(millis, 50));
      report.add(prefix + "median checkpoint, MiB", percentile(sizes, 50));
    }
    gcLog
        .peakMebibytes()
        .ifPresent(heap -> report.add(prefix + "max heap after GC, MiB", (double) heap));
    report.add(prefix + "CPU of the writer, µs/row", result.writerMicrosPerRow());
    report.add(prefix + "CPU of the server, µs/row", result.serverMicrosPerRow());
  }

  private VariantTask.Result runInChildProcess(VariantTask task)
      throws IOException, InterruptedException {
    Files.createDirectories(Path.of(task.directory()));
    JSON.writeValue(task.file("task.json").toFile(), task);
    List<String> command =
        List.of(
            Jvm.JAVA.toString(),
            task.size() == RowSize.SMALL ? "-Xmx512m" : "-Xmx1g",
            "-Xlog:gc:file=" + task.file("gc.log"),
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
