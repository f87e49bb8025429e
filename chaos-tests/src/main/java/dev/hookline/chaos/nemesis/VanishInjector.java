package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.hosts.Hosts;
import dev.hookline.chaos.hosts.NetworkPartition;
import dev.hookline.standalone.servers.ManagedService;

/**
 * Simulates a sudden host failure: it isolates the host and then kills its process, so that no peer
 * sees a connection close. Healing brings the host back without these connections, as after a
 * reboot.
 */
final class VanishInjector implements FaultInjector {

  private final Hosts hosts;
  private final ProcessSelector selector;
  private ManagedService service;
  private NetworkPartition silence;

  VanishInjector(Hosts hosts, ProcessSelector selector) {
    this.hosts = hosts;
    this.selector = selector;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    service = selector.select();
    silence = hosts.isolate(service.name());
    return service.name() + " (pid " + KillInjector.kill(service) + ") vanished with its host";
  }

  @Override
  public String verifyBeforeHeal() throws FaultHadNoEffectException {
    return PartitionInjector.droppedPackets(silence);
  }

  @Override
  public void heal() {
    if (silence != null) {
      hosts.reboot(service.name());
      silence.heal();
      service.restart();
    }
  }
}
