package dev.hookline.chaos.stack;

import dev.hookline.maintenance.recovery.JobControl;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Runs the job on one JobManager and two TaskManagers with two slots each. */
public final class JobCluster implements JobControl, AutoCloseable {

  /** The normal parallelism, for which one TaskManager is enough. */
  public static final int PARALLELISM = 2;

  private final Path lib;
  private final DataDirectory directory;
  private final FlinkJob job;
  private volatile FlinkCluster cluster;

  JobCluster(Path lib, DataDirectory directory, FlinkJob job) {
    this.lib = lib;
    this.directory = directory;
    this.job = job;
  }

  /** Stops any running processes, and starts the job from its latest checkpoint, if any. */
  public void start(int parallelism) {
    close();
    cluster =
        FlinkCluster.builder(lib, directory, job.withParallelism(parallelism))
            .taskManagers(2)
            .start();
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void startWithoutState() {
    try {
      FileTree.delete(directory.data("flink/state/checkpoints"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the checkpoints", e);
    }
    start(PARALLELISM);
  }

  /** Returns the cluster that was started last. */
  public FlinkCluster cluster() {
    return cluster;
  }

  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
    }
  }
}
