package dev.hookline.bench.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.CountSample;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.net.URI;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Measures one variant in a new process, so that the variants do not affect each other. */
final class VariantMain {

  private final VariantTask task;
  private final ClickHouseClient client;

  private VariantMain(VariantTask task) {
    this.task = task;
    this.client =
        new ClickHouseClient(
            URI.create(task.url()), VariantTask.USER, task.password(), VariantTask.DATABASE);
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
    FlinkWorkload workload = new FlinkWorkload(task);
    workload.start();
    CountSample first = CountSample.await(this::countRows, sample -> sample.count() > 0);
    CountSample start =
        CountSample.await(
            this::countRows, sample -> sample.secondsSince(first) >= task.warmupSeconds());
    CountSample end =
        CountSample.await(this::countRows, sample -> sample.secondsSince(start) >= task.seconds());
    return new VariantTask.Result(end.perSecondSince(start), workload.finish());
  }

  private long countRows() {
    return client.one(Sql.of("SELECT count() FROM bench_events"), Long.class);
  }
}
