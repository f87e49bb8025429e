package dev.hookline.chaos.stack;

import dev.hookline.maintenance.recovery.JobControl;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ManagedService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Runs the job on two TaskManagers with two slots each. With ZooKeeper it has a standby JobManager.
 */
public final class JobCluster implements JobControl, AutoCloseable {

  /** The normal parallelism, for which one TaskManager is enough. */
  public static final int PARALLELISM = 2;

  private final Path lib;
  private final DataDirectory directory;
  private final FlinkJob job;
  private final Optional<ZooKeeperServer> zooKeeper;
  private volatile FlinkCluster cluster;

  JobCluster(Path lib, DataDirectory directory, FlinkJob job, Optional<ZooKeeperServer> zooKeeper) {
    this.lib = lib;
    this.directory = directory;
    this.job = job;
    this.zooKeeper = zooKeeper;
  }

  /** Stops any running processes, and starts the job from its latest checkpoint, if any. */
  public void start(int parallelism) {
    close();
    FlinkCluster.Builder builder =
        FlinkCluster.builder(lib, directory, job.withParallelism(parallelism)).taskManagers(2);
    zooKeeper.ifPresent(
        server ->
            builder.standby(process -> HostSettings.flink(directory, process, server.endpoint())));
    cluster = builder.start();
  }

  /** Returns the leading JobManager, or empty during an election. */
  public Optional<ManagedService> leader() throws IOException, InterruptedException {
    for (ManagedService jobManager : cluster.jobManagers()) {
      String address = directory.host(jobManager.name()).address();
      if (zooKeeper.isEmpty() || zooKeeper.get().isLeader(address)) {
        return Optional.of(jobManager);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns Flink's high-availability storage directory, which has a file for each checkpoint that
   * is registered in ZooKeeper.
   */
  public Path haStorage() {
    return directory.data("flink/state/ha");
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void startWithoutState() {
    try {
      FileTree.delete(directory.data("flink/state/checkpoints"));
      if (zooKeeper.isPresent()) {
        FileTree.delete(haStorage());
        FileTree.delete(directory.data("flink/state/ha-checkpoints"));
        zooKeeper.get().restartEmpty();
      }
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
