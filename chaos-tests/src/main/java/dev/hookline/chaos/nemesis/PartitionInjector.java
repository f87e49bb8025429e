package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.hosts.Hosts;
import dev.hookline.chaos.hosts.NetworkPartition;
import dev.hookline.standalone.servers.ManagedService;
import java.util.List;

/** Drops the packets between one host and some or all others. */
final class PartitionInjector implements FaultInjector {

  /**
   * Chooses the processes from which the selected process is cut off. An empty list means all other
   * hosts.
   */
  interface OtherSide {
    List<ManagedService> of(ManagedService selected)
        throws FaultHadNoEffectException, InterruptedException;
  }

  private final Hosts hosts;
  private final ProcessSelector selector;
  private final OtherSide otherSide;
  private NetworkPartition partition;

  PartitionInjector(Hosts hosts, ProcessSelector selector, OtherSide otherSide) {
    this.hosts = hosts;
    this.selector = selector;
    this.otherSide = otherSide;
  }

  /** Returns an injector that cuts a host off from all other hosts and from the senders. */
  static PartitionInjector isolating(Hosts hosts, ProcessSelector selector) {
    return new PartitionInjector(hosts, selector, selected -> List.of());
  }

  /**
   * Returns the number of dropped packets as evidence for the report, or throws if no packet was
   * dropped.
   */
  static String droppedPackets(NetworkPartition partition) throws FaultHadNoEffectException {
    long dropped = partition.droppedPackets();
    if (dropped == 0) {
      throw new FaultHadNoEffectException("no packet was dropped");
    }
    return dropped + " packets were dropped";
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    ManagedService service = selector.select();
    List<String> others = otherSide.of(service).stream().map(ManagedService::name).toList();
    if (others.isEmpty()) {
      partition = hosts.isolate(service.name());
      return service.name() + " is cut off from all others";
    }
    partition = hosts.partition(service.name(), others);
    return service.name() + " is cut off from " + String.join(" and ", others);
  }

  @Override
  public String verifyBeforeHeal() throws FaultHadNoEffectException {
    return droppedPackets(partition);
  }

  @Override
  public void heal() {
    if (partition != null) {
      partition.heal();
    }
  }
}
