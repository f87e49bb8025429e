package dev.hookline.chaos.stack;

import dev.hookline.clients.flink.SavepointOutcome;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The Flink cluster, which can come back with another parallelism: one JobManager, two TaskManagers
 * of two slots. It never cancels the job. One thread at a time starts and stops it.
 */
public final class JobCluster implements AutoCloseable {

  /** So that one of the two TaskManagers is enough. */
  public static final int PARALLELISM = 2;

  private static final Duration SAVEPOINT_LIMIT = Duration.ofMinutes(4);

  private final Path lib;
  private final DataDirectory folder;
  private final FlinkJob job;
  private volatile FlinkCluster cluster;

  JobCluster(Path lib, DataDirectory folder, FlinkJob job) {
    this.lib = lib;
    this.folder = folder;
    this.job = job;
  }

  void start() {
    cluster = builder(PARALLELISM).start();
  }

  private FlinkCluster.Builder builder(int parallelism) {
    return FlinkCluster.builder(lib, folder, job.withParallelism(parallelism));
  }

  /** The running processes, or the last that ran. */
  public FlinkCluster processes() {
    return cluster;
  }

  /** Every process, the JobManager first. */
  public List<Service> all() {
    List<Service> all = new ArrayList<>(List.of(cluster.jobManager()));
    all.addAll(cluster.taskManagers());
    return all;
  }

  /** Ends all processes; the state stays for the next start. */
  public void stop() {
    cluster.close();
  }

  /** Starts all processes again, from the newest completed checkpoint or savepoint. */
  public void startAgain() {
    cluster.restart();
  }

  /**
   * Ends all processes and starts them with another parallelism, from the newest completed
   * checkpoint.
   *
   * @param parallelism 1 to 4, as many as there are slots
   */
  public void rescale(int parallelism) {
    cluster.close();
    cluster = builder(parallelism).start();
  }

  /** Stops the job with a savepoint and, once it has stopped, ends all processes. */
  public SavepointOutcome stopWithSavepoint() {
    return cluster.stopWithSavepoint(SAVEPOINT_LIMIT);
  }

  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
    }
  }
}
