package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.contract.Topics;
import dev.hookline.standalone.servers.ManagedService;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Selects one of three Kafka brokers by its role, as the target of a fault. It first waits until
 * all replicas are in sync, because the cluster cannot survive a fault in one broker while another
 * is still catching up.
 */
final class BrokerSelector {

  private static final List<Integer> NODES = List.of(1, 2, 3);

  /**
   * The timeout for all replicas to be in sync. After a network partition, a connection may wait
   * two minutes for its next TCP retransmission.
   */
  private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(4);

  private final ChaosStack stack;

  BrokerSelector(ChaosStack stack) {
    this.stack = stack;
  }

  /** Selects the broker that leads the most partitions. */
  ManagedService leader() throws FaultHadNoEffectException, InterruptedException {
    List<Integer> leaders =
        awaitInSync().stream().map(partition -> partition.leader().id()).toList();
    Comparator<Integer> byPartitions =
        Comparator.comparing(node -> leaders.stream().filter(node::equals).count());
    return stack.broker(NODES.stream().max(byPartitions).orElseThrow());
  }

  ManagedService controller() throws FaultHadNoEffectException, InterruptedException {
    awaitInSync();
    return stack.broker(
        Await.value(
            "the controller",
            () ->
                Optional.of(ask(admin -> admin.describeMetadataQuorum().quorumInfo()).leaderId())));
  }

  /** Returns the other two brokers. */
  List<ManagedService> others(ManagedService broker) {
    return NODES.stream().map(stack::broker).filter(other -> !other.equals(broker)).toList();
  }

  /** Waits until each partition of the webhook topic has a leader and three replicas in sync. */
  List<TopicPartitionInfo> awaitInSync() throws FaultHadNoEffectException, InterruptedException {
    return Await.value(
        "all replicas to be in sync",
        SYNC_TIMEOUT,
        () ->
            Optional.of(partitions())
                .filter(all -> all.stream().allMatch(BrokerSelector::isInSync)));
  }

  private static boolean isInSync(TopicPartitionInfo partition) {
    return partition.leader() != null && partition.isr().size() == NODES.size();
  }

  private List<TopicPartitionInfo> partitions() throws IOException, InterruptedException {
    return ask(admin -> admin.describeTopics(Set.of(Topics.WEBHOOK_EVENTS)).allTopicNames())
        .get(Topics.WEBHOOK_EVENTS)
        .partitions();
  }

  private <T> T ask(Function<Admin, KafkaFuture<T>> request)
      throws IOException, InterruptedException {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", stack.kafka().endpoint()))) {
      // The client's own timeout bounds this wait.
      return request.apply(admin).get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }
}
