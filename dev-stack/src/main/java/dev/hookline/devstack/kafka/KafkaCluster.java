package dev.hookline.devstack.kafka;

import dev.hookline.devstack.CloseInReverse;
import dev.hookline.devstack.DataFolder;
import dev.hookline.devstack.DevStackException;
import dev.hookline.devstack.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Several Kafka brokers, {@code kafka-1} and up, which are also controllers. The cluster works
 * while a majority runs.
 *
 * <p>The methods of {@link Service} apply to all brokers; {@link #pid()} and {@link #log()} are
 * those of the first one.
 */
public final class KafkaCluster implements Service {
  private final List<KafkaBroker> brokers;

  private KafkaCluster(List<KafkaBroker> brokers) {
    this.brokers = brokers;
  }

  /**
   * Starts the brokers and waits until all are ready.
   *
   * @param lib the folder with Kafka's jars, {@code <dist>/lib/kafka}
   * @param folder for data and logs
   * @param size the number of brokers, odd
   * @param heapMib the heap of each broker in MiB
   * @throws DevStackException if a broker does not become ready
   */
  public static KafkaCluster start(Path lib, DataFolder folder, int size, int heapMib) {
    if (size < 1 || size % 2 == 0) {
      throw new IllegalArgumentException("size: an odd number of brokers, not " + size);
    }
    TreeMap<Integer, Integer> controllers = new TreeMap<>();
    for (int node = 1; node <= size; node++) {
      controllers.put(node, folder.choosePort("kafka-controller-" + node, 0, ""));
    }
    String clusterId = clusterId(folder);
    KafkaCluster cluster =
        new KafkaCluster(
            IntStream.rangeClosed(1, size)
                .mapToObj(
                    node ->
                        KafkaBroker.builder(lib, folder)
                            .heapMib(heapMib)
                            .member(new Membership("kafka-" + node, node, clusterId, controllers))
                            .prepare())
                .toList());
    cluster.begin();
    return cluster;
  }

  /** Stored beside the data, for brokers that are formatted later. */
  private static String clusterId(DataFolder folder) {
    Path file = folder.data("kafka-cluster-id");
    try {
      if (!Files.exists(file)) {
        Files.createDirectories(folder.root());
        Files.writeString(file, Membership.newClusterId());
      }
      return Files.readString(file);
    } catch (java.io.IOException e) {
      throw new DevStackException("cannot write " + file, e);
    }
  }

  /** The addresses of all brokers. */
  public String bootstrapServers() {
    return brokers.stream().map(KafkaBroker::endpoint).collect(Collectors.joining(","));
  }

  /** The broker with this node id, from 1. */
  public KafkaBroker broker(int node) {
    return brokers.get(node - 1);
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public long pid() {
    return brokers.get(0).pid();
  }

  /** Whether a majority runs. */
  @Override
  public boolean isAlive() {
    return brokers.stream().filter(Service::isAlive).count() > brokers.size() / 2;
  }

  @Override
  public String endpoint() {
    return bootstrapServers();
  }

  @Override
  public Path log() {
    return brokers.get(0).log();
  }

  @Override
  public void kill() {
    brokers.forEach(Service::kill);
  }

  @Override
  public void pause() {
    brokers.forEach(Service::pause);
  }

  @Override
  public void resume() {
    brokers.forEach(Service::resume);
  }

  @Override
  public void restart() {
    close();
    begin();
  }

  /** Sends SIGTERM to all brokers before it waits for one. */
  @Override
  public void close() {
    brokers.forEach(KafkaBroker::terminate);
    CloseInReverse.all(brokers);
  }

  /** Starts all brokers before it waits for one: a single one does not become ready. */
  private void begin() {
    brokers.parallelStream().forEach(KafkaBroker::formatIfNew); // a JVM for each
    List<KafkaBroker> launched = new ArrayList<>();
    try {
      for (KafkaBroker broker : brokers) {
        broker.launchOnly();
        launched.add(broker);
      }
      brokers.forEach(KafkaBroker::awaitReadyOrEnd);
    } catch (RuntimeException e) {
      CloseInReverse.after(e, launched);
      throw e;
    }
  }
}
