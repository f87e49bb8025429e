package dev.hookline.chaos.stack;

import dev.hookline.chaos.hosts.HostClock;
import dev.hookline.chaos.hosts.Hosts;
import dev.hookline.standalone.servers.DataDirectory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Creates the simulated hosts of a stack, and provides the Kafka and Flink settings for them. The
 * local stack shortens timeouts, but these settings match a real cluster: Kafka's defaults, and the
 * Helm chart's options for Flink.
 */
final class HostSettings {

  static final String KAFKA =
      """
      broker.session.timeout.ms=9000
      broker.heartbeat.interval.ms=2000
      metadata.max.idle.interval.ms=500
      """;

  private static final String CLICKHOUSE = "clickhouse";

  private static final List<String> WITH_CLOCKS =
      List.of("kafka-1", "kafka-2", "kafka-3", "gateway-2", "flink-tm-1", "flink-tm-2");

  /**
   * The hosts without an adjustable clock. The console is not listed, because it runs on the
   * suite's own host.
   */
  private static final List<String> WITHOUT_CLOCKS =
      List.of(
          "gateway-1",
          "flink-jobmanager",
          "flink-jobmanager-2",
          ZooKeeperServer.NAME,
          "redis",
          "worker");

  private static final String FLINK =
      """
      heartbeat.interval=2 s
      heartbeat.timeout=30 s
      pekko.ask.timeout=60 s
      execution.checkpointing.interval=5 s
      execution.checkpointing.dir=file://%3$s/ha-checkpoints
      execution.checkpointing.savepoint-dir=file://%3$s/ha-savepoints
      high-availability.type=zookeeper
      high-availability.storageDir=file://%3$s/ha
      high-availability.jobmanager.port=6123
      high-availability.zookeeper.quorum=%2$s
      high-availability.zookeeper.client.session-timeout=15 s
      jobmanager.rpc.address=%1$s
      jobmanager.bind-host=%1$s
      rest.address=%1$s
      rest.bind-address=%1$s
      taskmanager.host=%1$s
      taskmanager.bind-host=%1$s
      taskmanager.rpc.port=6122
      """;

  private HostSettings() {}

  static Hosts createHosts(Path stackDirectory) {
    Path directory = stackDirectory.resolve("hosts");
    Map<String, HostClock> clocks = new LinkedHashMap<>();
    WITH_CLOCKS.forEach(name -> clocks.put(name, HostClock.of(directory.resolve(name))));
    Path conf = new DataDirectory(stackDirectory).data(CLICKHOUSE).resolve("conf");
    clocks.put(CLICKHOUSE, HostClock.ofClickHouse(directory.resolve(CLICKHOUSE), conf));
    List<String> names = Stream.concat(clocks.keySet().stream(), WITHOUT_CLOCKS.stream()).toList();
    return Hosts.create(directory, names, clocks);
  }

  /** Returns the options of one of Flink's processes, as {@code -D} arguments. */
  static List<String> flink(DataDirectory directory, String process, String zooKeeper) {
    return FLINK
        .formatted(directory.host(process).address(), zooKeeper, directory.data("flink/state"))
        .lines()
        .map(option -> "-D" + option)
        .toList();
  }
}
