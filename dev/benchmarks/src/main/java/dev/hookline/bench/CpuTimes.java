package dev.hookline.bench;

import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.ManagedService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CPU time that some processes have used so far, in nanoseconds. */
public record CpuTimes(Map<ManagedService, Long> nanosByService) {

  /** Reads the times of running processes. */
  public static CpuTimes of(List<ManagedService> services) {
    Map<ManagedService, Long> times = new LinkedHashMap<>();
    services.forEach(service -> times.put(service, nanos(service.pid())));
    return new CpuTimes(times);
  }

  /** Reads the time of one running process. */
  public static long nanos(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow(
            () -> HooklineException.error("process " + pid + " has died; see target/bench"))
        .toNanos();
  }

  /** Reports the time that each process has used per event since this reading. */
  public void reportPerEvent(String variant, long events, Report report) {
    double total = 0;
    for (Map.Entry<ManagedService, Long> start : nanosByService.entrySet()) {
      double micros = (nanos(start.getKey().pid()) - start.getValue()) / 1e3 / events;
      report.add(variant + ": CPU of " + start.getKey().name() + ", µs/event", micros);
      total += micros;
    }
    report.add(variant + ": CPU of all, µs/event", total);
  }
}
