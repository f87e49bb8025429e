package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.BenchDatabase;
import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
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
import org.slf4j.LoggerFactory;

/** Measures one variant in a new process, so that the variants do not affect each other. */
final class VariantMain {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  /** How much longer than planned a phase may take on a busy machine. */
  private static final Duration GRACE = Duration.ofMinutes(2);

  private final VariantTask task;
  private final ClickHouseClient server;

  private VariantMain(VariantTask task) {
    this.task = task;
    this.server =
        new ClickHouseClient(
            URI.create(task.url()), VariantTask.USER, task.password(), VariantTask.DATABASE);
  }

  /** Runs the {@link VariantTask} in the JSON file of the first argument, and exits. */
  public static void main(String[] arguments) {
    try {
      ObjectMapper json = new ObjectMapper();
      VariantTask task = json.readValue(Path.of(arguments[0]).toFile(), VariantTask.class);
      json.writeValue(task.file("result.json").toFile(), new VariantMain(task).measure());
      System.exit(0);
    } catch (Exception e) {
      LoggerFactory.getLogger(VariantMain.class).error("the measurement failed", e);
      System.exit(1);
    }
  }

  private VariantResult measure() throws Exception {
    PeakHeap heap = new PeakHeap();
    try (Workload workload = workload()) {
      workload.start();
      sample(workload, "the first row", 0, samples -> last(samples).rows() > 0);
      sample(workload, "the warm-up", task.warmupSeconds(), samples -> true);

      long startMillis = System.currentTimeMillis();
      long writerPid = ProcessHandle.current().pid();
      long writerCpu = CpuTimes.nanos(writerPid);
      long serverCpu = CpuTimes.nanos(task.serverPid());
      Duration window = task.variant().window();
      List<Sample> samples =
          sample(
              workload,
              "a full window",
              task.seconds(),
              seen -> !Throughput.rates(seen, window).isEmpty());
      writerCpu = CpuTimes.nanos(writerPid) - writerCpu;
      serverCpu = CpuTimes.nanos(task.serverPid()) - serverCpu;
      List<VariantResult.Checkpoint> checkpoints = workload.checkpoints(startMillis);
      workload.finish();
      return new VariantResult(
          Throughput.rates(samples, window),
          workload.rowsWritten(),
          last(samples).rows() - samples.get(0).rows(),
          checkpoints,
          heap.bytes(),
          writerCpu,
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

  /** Samples the table's row count for {@code minSeconds}, and then until there is enough. */
  private List<Sample> sample(
      Workload workload, String what, int minSeconds, Predicate<List<Sample>> enough) {
    List<Sample> samples = new ArrayList<>();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(minSeconds);
    Benchmark.poll(what, SAMPLE_INTERVAL, GRACE.plusSeconds(minSeconds))
        .pollDelay(Duration.ZERO)
        .until(
            () -> {
              workload.check();
              long rows =
                  BenchDatabase.queryLong(server, "SELECT count() FROM " + VariantTask.TABLE);
              samples.add(new Sample(System.nanoTime(), rows));
              return last(samples).nanos() - end >= 0 && enough.test(samples);
            });
    return samples;
  }

  private static Sample last(List<Sample> samples) {
    return samples.get(samples.size() - 1);
  }
}
