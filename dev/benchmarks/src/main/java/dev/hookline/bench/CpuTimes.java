package dev.hookline.bench;

import dev.hookline.standalone.servers.ManagedService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CPU time that some processes have used so far, in nanoseconds by name. */
public record CpuTimes(Map<String, Long> nanosByName) {

  /** Reads the times of running processes. */
  public static CpuTimes of(List<ManagedService> services) {
    Map<String, Long> times = new LinkedHashMap<>();
    services.forEach(service -> times.put(service.name(), nanos(service.pid())));
    return new CpuTimes(times);
  }

  /** Reads the time of one running process. */
  public static long nanos(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow(() -> new BenchException("process " + pid + " has died; see target/bench"))
        .toNanos();
  }

  /** Reports each process's time per event since an earlier reading. */
  public void reportSince(CpuTimes before, double events, String variant, Report report) {
    for (String name : nanosByName.keySet()) {
      long nanos = nanosByName.get(name) - before.nanosByName.get(name);
      report.add(variant + ": CPU of " + name + ", µs/event", nanos / 1e3 / events);
    }
  }
}
