package dev.hookline.chaos.nemesis;

import dev.hookline.standalone.servers.ManagedService;
import java.io.IOException;

/** Sends SIGSTOP to a process, and SIGCONT to heal. */
final class PauseInjector implements FaultInjector {

  private final ProcessSelector selector;

  private ManagedService service;
  private ProcessState paused;

  PauseInjector(ProcessSelector selector) {
    this.selector = selector;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, IOException, InterruptedException {
    service = selector.select();
    long pid = service.pid();
    service.pause();
    Await.until(
        "all threads of " + service.name() + " to stop", () -> ProcessState.allThreadsStopped(pid));
    paused = ProcessState.of(pid);
    return service.name() + " (pid " + pid + ") is stopped";
  }

  @Override
  public String verifyBeforeHeal() throws FaultHadNoEffectException, IOException {
    ProcessState now = ProcessState.of(service.pid());
    if (!now.stopped() || now.cpuTicks() != paused.cpuTicks()) {
      throw new FaultHadNoEffectException(service.name() + " ran during the pause: " + now);
    }
    return "";
  }

  @Override
  public void heal() {
    if (service != null) {
      service.resume();
    }
  }
}
