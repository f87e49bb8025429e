package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.config.Urls;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.status.Component;
import dev.hookline.status.Figure;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.MetricOptions;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.WebOptions;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.test.junit5.InjectMiniCluster;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the status says while ClickHouse keeps rejecting blocks, and whether its advice works. */
class BlockedJobIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder()
              .setConfiguration(
                  new Configuration()
                      .set(MetricOptions.METRIC_FETCHER_UPDATE_INTERVAL, Duration.ofMillis(200))
                      .set(WebOptions.REFRESH_INTERVAL, Duration.ofMillis(200)))
              .build());

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String DATABASE = "blocked_job";
  private static final int ROWS = 100;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Pattern CURL =
      Pattern.compile("-H '(.+): (.+)' --data-binary @(\\S+) \"\\$CLICKHOUSE_URL(.+)\"");

  private final EmbeddedClickHouse server = STACK.clickHouse();
  private final ClickHouseClient clickHouse =
      new ClickHouseClient(
          URI.create(server.httpUrl()), server.user(), server.password(), "default");

  @TempDir Path directory;

  /** The rows 6 and 7 are in two blocks. Code 469, a violated constraint, restarts the job. */
  @Test
  void statusNamesTheBlockAndTheWayOutLosesNoRow(@InjectMiniCluster MiniCluster cluster)
      throws Exception {
    blockAndSkip(DeliveryMode.EXACTLY_ONCE, 469, "n NOT IN (6, 7)", cluster);
  }

  /** The sink retries code 241, an exceeded memory limit, without a restart. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AT_LEAST_ONCE | 469 | n NOT IN (6, 7)
          EXACTLY_ONCE  | 241 | notEmpty(repeat(repeat(toString(n), 900), if(n IN (6, 7), 1000000, 1)))
          AT_LEAST_ONCE | 241 | notEmpty(repeat(repeat(toString(n), 900), if(n IN (6, 7), 1000000, 1)))
          """)
  @Thorough(except = 2)
  void theSameHoldsForEachModeAndForARetriedError(
      DeliveryMode mode, int code, String check, @InjectMiniCluster MiniCluster cluster)
      throws Exception {
    blockAndSkip(mode, code, check, cluster);
  }

  private void blockAndSkip(DeliveryMode mode, int code, String check, MiniCluster cluster)
      throws Exception {
    String table = DATABASE + "." + mode + code;
    sql("CREATE DATABASE IF NOT EXISTS " + DATABASE);
    sql(
        """
        CREATE TABLE %s (n UInt64, ingest_block UUID, CONSTRAINT c CHECK %s)
        ENGINE = ReplacingMergeTree PARTITION BY n %% 2 ORDER BY n
        SETTINGS non_replicated_deduplication_window = 1000"""
            .formatted(table, check));
    StatusReader reader = reader(cluster.getRestAddress().get());
    Path skip = directory.resolve(table).resolve("skip");
    JobClient job = start(mode, mode.name() + code);
    try {
      Status blocked = awaitStatus(reader, status -> status.jobState().equals("BLOCKED"));
      assertThat(blocked.metrics()).contains("hookline_pipeline_job_blocked 1.0");
      assertThat(blocked.components().get(Component.JOB).problem())
          .containsPattern("^block [-0-9a-f]{36} ")
          .contains(table, "code " + code)
          .endsWith("touch the file " + skip);
      String taskManager =
          new FlinkClient(cluster.getRestAddress().get())
              .taskManagers()
              .orElseThrow()
              .keySet()
              .iterator()
              .next();
      awaitStatus(reader, status -> status.blockedTaskManager().equals(taskManager));

      await().atMost(TIMEOUT).until(() -> Files.isDirectory(skip.getParent()));
      Files.createFile(skip);
      awaitStatus(
          reader,
          status ->
              status.isUp(Component.JOB)
                  && status.figures().getOrDefault(Figure.SKIPPED_BLOCKS, 0.0) >= 2);
      await().atMost(TIMEOUT).until(() -> count(table + " WHERE n >= " + ROWS) > 0);
      assertThat(count(table + " WHERE n IN (6, 7)")).isZero();

      sql("ALTER TABLE " + table + " DROP CONSTRAINT c");
      insertAndDelete(skip.resolveSibling("skipped"));
      awaitStatus(reader, status -> status.figures().getOrDefault(Figure.SKIPPED_BLOCKS, 1.0) == 0);
      await().atMost(TIMEOUT).until(() -> count(table + " FINAL WHERE n < " + ROWS) == ROWS);
    } finally {
      job.cancel().get();
      await().atMost(TIMEOUT).until(() -> job.getJobStatus().get().isGloballyTerminalState());
    }
  }

  private JobClient start(DeliveryMode mode, String table) throws Exception {
    Configuration settings =
        new Configuration()
            .set(RestartStrategyOptions.RESTART_STRATEGY, "fixed-delay")
            .set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS, 1000);
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    env.setParallelism(1);
    env.enableCheckpointing(300);
    env.fromSource(
            new DataGeneratorSource<>(
                n -> n, Long.MAX_VALUE, RateLimiterStrategy.perSecond(100), Types.LONG),
            WatermarkStrategy.noWatermarks(),
            "numbers")
        .sinkTo(
            ClickHouseSink.<Long>builder()
                .endpoint(server.httpUrl())
                .user(EmbeddedClickHouse.WRITER)
                .password(server.writerPassword())
                .database(DATABASE)
                .table(table)
                .schema(TableSchema.of(Column.of("n", "UInt64")))
                .rowMapper((n, row) -> row.integer("n", n))
                .partitionedBy("n % 2", n -> n % 2)
                .deliveryMode(mode)
                .serverSetting("max_memory_usage", "200000000")
                .retryBudget(Duration.ofMinutes(9))
                .rejectedBlocksDirectory(directory.toString())
                .build());
    return env.executeAsync();
  }

  /** There is no gateway, and ClickHouse has none of Hookline's tables. */
  private StatusReader reader(URI flink) {
    return new StatusReader(
        Optional.empty(),
        Urls.of(URI.create("http://127.0.0.1:1")),
        Optional.empty(),
        Urls.of(flink),
        clickHouse,
        Optional.empty());
  }

  private static Status awaitStatus(StatusReader reader, Predicate<Status> condition) {
    return await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .until(reader::read, condition);
  }

  /** Sends the request of the curl command in each description. */
  private void insertAndDelete(Path skipped) throws Exception {
    List<Path> files;
    try (Stream<Path> listed = Files.list(skipped)) {
      files = listed.toList();
    }
    for (Path file : files.stream().filter(each -> each.toString().endsWith(".txt")).toList()) {
      Matcher curl = CURL.matcher(Files.readString(file));
      assertThat(curl.find()).as("a curl command in %s", file).isTrue();
      HttpRequest insert =
          HttpRequest.newBuilder(URI.create(server.httpUrl() + curl.group(4)))
              .header(curl.group(1), curl.group(2))
              .header("X-ClickHouse-User", EmbeddedClickHouse.WRITER)
              .header("X-ClickHouse-Key", server.writerPassword())
              .POST(HttpRequest.BodyPublishers.ofFile(skipped.resolve(curl.group(3))))
              .timeout(TIMEOUT)
              .build();
      HttpResponse<String> response = HTTP.send(insert, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
    for (Path file : files) {
      Files.delete(file);
    }
  }

  private long count(String from) {
    return Long.parseLong(sql("SELECT count() FROM " + from).strip());
  }

  private String sql(String statement) {
    return clickHouse.text(statement, "TabSeparated");
  }
}
