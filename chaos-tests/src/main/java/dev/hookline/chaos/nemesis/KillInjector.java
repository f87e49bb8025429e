package dev.hookline.chaos.nemesis;

import dev.hookline.standalone.servers.ManagedService;
import org.jspecify.annotations.Nullable;

/** Sends SIGKILL to a process, and restarts it to heal. */
public final class KillInjector implements FaultInjector {

  private final ProcessSelector selector;
  private ManagedService service;
  private long pid;

  KillInjector(ProcessSelector selector) {
    this.selector = selector;
  }

  /** Kills a process, verifies that it is gone, and returns its pid. */
  public static long kill(ManagedService service) throws FaultHadNoEffectException {
    long pid = service.pid();
    service.kill();
    if (service.isAlive() || ProcessState.exists(pid)) {
      throw new FaultHadNoEffectException(service.name() + " (pid " + pid + ") survived SIGKILL");
    }
    return pid;
  }

  /** Restarts a process if it is dead. Does nothing for null. */
  public static void restartIfDead(@Nullable ManagedService service) {
    if (service != null && !service.isAlive()) {
      service.restart();
    }
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    service = selector.select();
    pid = kill(service);
    return service.name() + " (pid " + pid + ") was killed";
  }

  @Override
  public void heal() {
    restartIfDead(service);
  }

  @Override
  public String verifyAfterHeal() throws FaultHadNoEffectException {
    if (!service.isAlive() || service.pid() == pid) {
      throw new FaultHadNoEffectException(service.name() + " was not restarted after the kill");
    }
    return "";
  }
}
