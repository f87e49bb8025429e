package dev.hookline.chaos.nemesis;

import dev.hookline.standalone.servers.ManagedService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Restarts processes one after the other. Each must exit on SIGTERM, without a SIGKILL. */
final class RestartInjector implements FaultInjector.OneShot {

  /**
   * The timeout for a process to exit on SIGTERM. A gateway may take 15 s for in-flight requests,
   * and the rest is a margin for a slow machine.
   */
  private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(3);

  private final List<ProcessSelector> selectors;
  private final Map<ManagedService, Long> oldPids = new LinkedHashMap<>();

  RestartInjector(List<ProcessSelector> selectors) {
    this.selectors = selectors;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    List<String> evidence = new ArrayList<>();
    for (ProcessSelector selector : selectors) {
      ManagedService service = selector.select();
      long pid = service.pid();
      oldPids.put(service, pid);
      long start = System.nanoTime();
      // ManagedService.restart alone would fall back to SIGKILL without reporting it.
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
      Await.value(
          service.name() + " to exit on SIGTERM",
          EXIT_TIMEOUT,
          () -> Optional.of(pid).filter(old -> !ProcessState.exists(old)));
      double seconds = (System.nanoTime() - start) / 1e9;
      service.restart();
      if (!service.isAlive() || service.pid() == pid) {
        throw new FaultHadNoEffectException(service.name() + " was not restarted");
      }
      evidence.add(
          "%s (pid %d) exited after %.1f s and now has pid %d"
              .formatted(service.name(), pid, seconds, service.pid()));
    }
    return String.join(", ", evidence);
  }

  @Override
  public void heal() {
    oldPids.forEach(
        (service, oldPid) -> {
          if (!service.isAlive() || service.pid() == oldPid) {
            service.restart();
          }
        });
  }
}
