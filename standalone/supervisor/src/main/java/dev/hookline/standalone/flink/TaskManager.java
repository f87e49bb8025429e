package dev.hookline.standalone.flink;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.ProcessService;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A TaskManager whose resource id stays the same across restarts. */
final class TaskManager extends ProcessService {
  /** The task heap in MiB. The JVM gets another 64 MiB for Flink's framework heap. */
  static final int TASK_HEAP_MIB = 960;

  /** The heap grows beyond this size only for large payloads, of which a slot holds many copies. */
  private static final int INITIAL_HEAP_MIB = 320;

  private static final int HEAP_MIB = TASK_HEAP_MIB + 64;

  private final ClusterFiles files;
  private final String id;

  private final FlinkClient rest;
  private final BooleanSupplier jobManagerAlive;
  private volatile @Nullable Integer previousDataPort;

  /**
   * Creates a TaskManager without starting it.
   *
   * @param id the resource id
   * @param url the JobManager's URL, which serves as the endpoint because a TaskManager has none
   *     for clients
   * @param jobManagerAlive whether a JobManager is running; if not, a start does not wait for the
   *     registration
   */
  TaskManager(
      ClusterFiles files,
      String id,
      String url,
      FlinkClient rest,
      BooleanSupplier jobManagerAlive) {
    super("flink-" + id, url, files.log("flink-" + id));
    this.files = files;
    this.id = id;
    this.rest = rest;
    this.jobManagerAlive = jobManagerAlive;
  }

  @Override
  protected ChildProcess launch() {
    previousDataPort = dataPort();
    Path temp = files.freshTemp(name());
    return files.startTaskManager(
        name(),
        List.of(
            "-Xms" + INITIAL_HEAP_MIB + "m",
            "-Xmx" + HEAP_MIB + "m",
            "-XX:MaxDirectMemorySize=160m", // framework 64, task 64, network 32
            "-XX:MaxMetaspaceSize=128m",
            // Limit NIO's per-thread buffer cache, which would otherwise grow to the size of the
            // largest body that the thread has read.
            "-Djdk.nio.maxCachedBufferSize=1048576"),
        List.of(
            "-Dtaskmanager.resource-id=" + id,
            "-Dio.tmp.dirs=" + temp,
            "-Dblob.storage.directory=" + temp,
            // With -Dlog.file instead, RocksDB would write a log into that directory for every
            // attempt of every task.
            "-Dtaskmanager.log.path=" + log()));
  }

  /**
   * Waits until the TaskManager has registered with the JobManager. After a restart, the JobManager
   * may still list the old process under the same id, so this waits for a different data port.
   */
  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "its registration at " + endpoint(),
        () -> {
          Integer dataPort = dataPort();
          return !jobManagerAlive.getAsBoolean()
              || (dataPort != null && !dataPort.equals(previousDataPort));
        },
        START_TIMEOUT);
  }

  private @Nullable Integer dataPort() {
    return rest.taskManagers().value().map(ports -> ports.get(id)).orElse(null);
  }
}
