package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.CountSample;
import dev.hookline.bench.CpuTimes;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.DeliveryMode;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.flink.api.connector.sink2.Sink;
import org.slf4j.LoggerFactory;

/** Measures one variant in a new process, so that the variants do not affect each other. */
final class VariantMain {

  private final VariantTask task;
  private final List<ClickHouseClient> shards;

  private VariantMain(VariantTask task) {
    this.task = task;
    this.shards =
        Stream.of(task.url().split(";"))
            .map(
                url ->
                    new ClickHouseClient(
                        URI.create(url), VariantTask.USER, task.password(), VariantTask.DATABASE))
            .toList();
  }

  /**
   * Reads a {@link VariantTask} from the JSON file named by the first argument, runs it, and writes
   * the measurements to {@code result.json} in the task's directory.
   */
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

  private VariantTask.Result measure() throws Exception {
    Workload workload = workload();
    workload.start();
    CountSample first = CountSample.await(this::countRows, sample -> sample.count() > 0);
    CountSample start =
        CountSample.await(
            this::countRows, sample -> sample.secondsSince(first) >= task.warmupSeconds());

    long startMillis = System.currentTimeMillis();
    long writerPid = ProcessHandle.current().pid();
    long writerStartNanos = CpuTimes.nanos(writerPid);
    long serverStartNanos = CpuTimes.nanos(task.serverPid());
    CountSample end =
        CountSample.await(this::countRows, sample -> sample.secondsSince(start) >= task.seconds());
    long rows = end.count() - start.count();
    double writerMicros = (CpuTimes.nanos(writerPid) - writerStartNanos) / 1e3 / rows;
    double serverMicros = (CpuTimes.nanos(task.serverPid()) - serverStartNanos) / 1e3 / rows;
    List<VariantTask.Checkpoint> checkpoints = workload.checkpoints(startMillis);
    return new VariantTask.Result(
        end.perSecondSince(start), workload.finish(), writerMicros, serverMicros, checkpoints);
  }

  private Workload workload() {
    return switch (task.variant()) {
      case CLIENT -> new ClientWorkload(task);
      case EXACTLY_ONCE_1S, EXACTLY_ONCE_5S, EXACTLY_ONCE_60S, TWO_SHARDS_1S ->
          dataStream(SinkFactory.clickHouse(task, DeliveryMode.EXACTLY_ONCE));
      case AT_LEAST_ONCE -> dataStream(SinkFactory.clickHouse(task, DeliveryMode.AT_LEAST_ONCE));
      case SQL_1S -> new FlinkWorkload(task, events -> SinkFactory.insertWithSql(task, events));
      case JDBC -> new FlinkWorkload(task, events -> SinkFactory.insertWithJdbc(task, events));
    };
  }

  private Workload dataStream(Sink<NormalizedEvent> sink) {
    return new FlinkWorkload(task, events -> events.sinkTo(sink).name(task.variant().label()));
  }

  private long countRows() {
    return shards.stream()
        .mapToLong(shard -> shard.one(Sql.of("SELECT count() FROM bench_events"), Long.class))
        .sum();
  }
}
