package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.contract.Topics;
import dev.hookline.standalone.servers.ManagedService;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Kills the broker that leads the most partitions. */
final class KillLeaderInjector implements FaultInjector {

  private final ChaosStack stack;
  private ManagedService broker;
  private Instant killedAt;

  KillLeaderInjector(ChaosStack stack) {
    this.stack = stack;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    Map<String, Object> settings = Map.of("bootstrap.servers", stack.kafka().endpoint());
    try (Admin admin = Admin.create(settings)) {
      int node = Await.value("a leader", () -> leaders(admin).stream().findFirst());
      broker = stack.broker(node);
      killedAt = Instant.now();
      broker.kill();
      List<Integer> leaders =
          Await.value(
              "new leaders",
              () ->
                  Optional.of(leaders(admin)).filter(ids -> !ids.isEmpty() && !ids.contains(node)));
      return broker.name() + " was killed, and the leaders are now " + leaders;
    }
  }

  /**
   * Returns the ids of the brokers that lead a partition, starting with the broker that leads the
   * most.
   */
  private static List<Integer> leaders(Admin admin) throws IOException, InterruptedException {
    var topic = admin.describeTopics(Set.of(Topics.WEBHOOK_EVENTS)).topicNameValues();
    Map<Integer, Integer> counts = new TreeMap<>();
    try {
      // The client's own timeout bounds this wait.
      topic.get(Topics.WEBHOOK_EVENTS).get().partitions().stream()
          .filter(partition -> partition.leader() != null)
          .forEach(partition -> counts.merge(partition.leader().id(), 1, Integer::sum));
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
    return counts.keySet().stream().sorted(Comparator.comparing(id -> -counts.get(id))).toList();
  }

  @Override
  public Optional<Instant> injectedAt() {
    return Optional.ofNullable(killedAt);
  }

  @Override
  public void heal() {
    KillInjector.restartIfDead(broker);
  }
}
