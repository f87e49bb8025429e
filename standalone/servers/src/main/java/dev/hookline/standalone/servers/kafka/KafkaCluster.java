package dev.hookline.standalone.servers.kafka;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.ProcessGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of three Kafka brokers, {@code kafka-1} to {@code kafka-3}, which are also controllers.
 * It works as long as a majority of them is running.
 */
public final class KafkaCluster extends ProcessGroup {
  private static final int SIZE = 3;
  private static final int HEAP_MIB = 192;

  private final List<KafkaBroker> brokers;

  private KafkaCluster(List<KafkaBroker> brokers) {
    this.brokers = brokers;
  }

  /**
   * Starts the brokers and waits until all are ready.
   *
   * @param lib the directory with Kafka's jars, {@code <dist>/lib/kafka}
   * @param overrides lines that override server.properties
   * @throws StandaloneException if a broker does not become ready
   */
  public static KafkaCluster start(Path lib, DataDirectory directory, String overrides) {
    TreeMap<Integer, String> controllers = new TreeMap<>();
    for (int node = 1; node <= SIZE; node++) {
      String host = directory.host("kafka-" + node).address();
      controllers.put(node, host + ":" + directory.choosePort("kafka-controller-" + node, 0));
    }
    KafkaCluster cluster =
        new KafkaCluster(
            IntStream.rangeClosed(1, SIZE)
                .mapToObj(
                    node ->
                        KafkaBroker.builder(lib, directory)
                            .heapMib(HEAP_MIB)
                            .overrides(overrides)
                            .identity(new BrokerIdentity("kafka-" + node, node, controllers))
                            .prepare())
                .toList());
    cluster.begin();
    return cluster;
  }

  /** Returns the broker with this node id; the ids start at 1. */
  public KafkaBroker broker(int node) {
    return brokers.get(node - 1);
  }

  @Override
  public String name() {
    return "kafka";
  }

  /** Returns whether a majority of the brokers is running. */
  @Override
  public boolean isAlive() {
    return brokers.stream().filter(ManagedService::isAlive).count() > brokers.size() / 2;
  }

  /** Returns the addresses of all brokers, separated by commas. */
  @Override
  public String endpoint() {
    return brokers.stream().map(KafkaBroker::endpoint).collect(Collectors.joining(","));
  }

  @Override
  public List<KafkaBroker> members() {
    return brokers;
  }

  @Override
  protected void prepare() {
    // parallel, as each call starts a JVM
    brokers.parallelStream().forEach(KafkaBroker::formatIfNew);
  }
}
