package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.BenchDatabase;
import dev.hookline.bench.sink.Throughput.Sample;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.sink.clickhouse.DeliveryMode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures one variant in a new process, so that the variants do not affect each other. */
final class VariantMain {
  private static final Logger LOG = LoggerFactory.getLogger(VariantMain.class);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);
  private static final Duration FIRST_ROW_LIMIT = Duration.ofMinutes(2);

  /** On a busy machine the first window may end after the measurement's duration. */
  private static final Duration FIRST_WINDOW_LIMIT = Duration.ofMinutes(2);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final VariantTask task;
  private final ClickHouseClient server;

  private VariantMain(VariantTask task) {
    this.task = task;
    this.server =
        new ClickHouseClient(URI.create(task.url()), task.user(), task.password(), task.database());
  }

  /**
   * Runs a task and exits.
   *
   * @param arguments the file with the {@link VariantTask}
   */
  public static void main(String[] arguments) {
    int code = 1;
    try {
      VariantTask task = JSON.readValue(Path.of(arguments[0]).toFile(), VariantTask.class);
      JSON.writeValue(task.resultFile().toFile(), new VariantMain(task).measure());
      code = 0;
    } catch (Exception e) {
      LOG.error("{} was not measured", arguments[0], e);
    }
    System.exit(code);
  }

  private VariantRun measure() throws Exception {
    PeakHeap heap = PeakHeap.start();
    try (Workload workload = workload()) {
      workload.start();
      sample(workload, Duration.ZERO, FIRST_ROW_LIMIT, samples -> last(samples).rows() > 0);
      sample(workload, Duration.ofSeconds(task.warmupSeconds()), Duration.ZERO, samples -> true);
      long startedMillis = System.currentTimeMillis();
      long ownCpu = cpuNanos(ProcessHandle.current());
      long serverCpu = cpuNanos(serverProcess());
      Duration window = task.variant().window();
      List<Sample> samples =
          sample(
              workload,
              Duration.ofSeconds(task.seconds()),
              FIRST_WINDOW_LIMIT,
              seen -> !Throughput.rates(seen, window).isEmpty());
      ownCpu = cpuNanos(ProcessHandle.current()) - ownCpu;
      serverCpu = cpuNanos(serverProcess()) - serverCpu;
      List<VariantRun.Checkpoint> checkpoints = workload.checkpoints(startedMillis);
      workload.finish();
      return new VariantRun(
          Throughput.rates(samples, window),
          workload.rowsWritten(),
          last(samples).rows() - samples.get(0).rows(),
          checkpoints,
          heap.bytes(),
          ownCpu,
          serverCpu);
    }
  }

  private Workload workload() {
    return switch (task.variant()) {
      case CLIENT -> new ClientWorkload(task);
      case EXACTLY_ONCE_1S, EXACTLY_ONCE_5S ->
          new FlinkWorkload(task, Sinks.clickHouse(task, DeliveryMode.EXACTLY_ONCE));
      case AT_LEAST_ONCE ->
          new FlinkWorkload(task, Sinks.clickHouse(task, DeliveryMode.AT_LEAST_ONCE));
      case JDBC -> new FlinkWorkload(task, Sinks.jdbc(task));
    };
  }

  /**
   * Counts the table again and again for {@code time}, and then until {@code enough} is true.
   *
   * @param more the longest time after {@code time}
   */
  private List<Sample> sample(
      Workload workload, Duration time, Duration more, Predicate<List<Sample>> enough)
      throws Exception {
    List<Sample> samples = new ArrayList<>();
    long started = System.nanoTime();
    while (true) {
      workload.check();
      long rows = BenchDatabase.number(server, "SELECT count() FROM " + task.table());
      long now = System.nanoTime();
      samples.add(new Sample(now, rows));
      if (now - started >= time.toNanos()) {
        if (enough.test(samples)) {
          return samples;
        }
        if (now - started >= time.plus(more).toNanos()) {
          throw new IllegalStateException(
              "too few rows after %s: %d, %d of them new"
                  .formatted(time.plus(more), rows, rows - samples.get(0).rows()));
        }
      }
      TimeUnit.MILLISECONDS.sleep(SAMPLE_INTERVAL.toMillis());
    }
  }

  private static Sample last(List<Sample> samples) {
    return samples.get(samples.size() - 1);
  }

  private ProcessHandle serverProcess() {
    return ProcessHandle.of(task.serverPid())
        .orElseThrow(() -> new IllegalStateException("the server's process is gone"));
  }

  private static long cpuNanos(ProcessHandle process) {
    return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
  }
}
