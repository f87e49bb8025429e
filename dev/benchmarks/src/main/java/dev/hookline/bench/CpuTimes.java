package dev.hookline.bench;

import dev.hookline.standalone.servers.Service;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CPU time that some processes have used so far, in microseconds by name. */
public record CpuTimes(Map<String, Long> micros) {
  /** Reads the times of running processes. */
  public static CpuTimes of(List<Service> services) {
    Map<String, Long> micros = new LinkedHashMap<>();
    for (Service service : services) {
      Duration used =
          ProcessHandle.of(service.pid())
              .flatMap(process -> process.info().totalCpuDuration())
              .orElseThrow(
                  () -> new BenchFailure(service.name() + " has died; see " + service.log()));
      micros.put(service.name(), used.toNanos() / 1000);
    }
    return new CpuTimes(micros);
  }

  /** Reports what each process has used for one event since an earlier reading. */
  public void reportSince(CpuTimes before, double events, String variant, Report report) {
    micros.forEach(
        (name, used) ->
            report.add(
                variant + ": CPU of " + name + ", µs/event",
                (used - before.micros.get(name)) / events));
  }
}
