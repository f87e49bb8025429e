package dev.hookline.bench;

import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.servers.ManagedService;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A snapshot of the CPU time that a set of processes have used so far.
 *
 * @param nanosByCompiler the CPU time of each JIT compiler thread of those processes, keyed by the
 *     thread's directory under {@code /proc}
 */
public record CpuTimes(Map<ManagedService, Long> nanosByService, Map<Path, Long> nanosByCompiler) {

  /** Reads the times of running processes. */
  public static CpuTimes of(List<ManagedService> services) {
    Map<ManagedService, Long> times = new LinkedHashMap<>();
    services.forEach(service -> times.put(service, nanos(service.pid())));
    return new CpuTimes(times, compilerTimes(services));
  }

  /**
   * Returns the fraction of the processes' CPU time since this snapshot that went to JIT
   * compilation.
   */
  double compilerShare() {
    double all =
        nanosByService.entrySet().stream()
            .mapToLong(start -> nanos(start.getKey().pid()) - start.getValue())
            .sum();
    return compilerTimes(nanosByService.keySet()).entrySet().stream()
            .mapToLong(now -> now.getValue() - nanosByCompiler.getOrDefault(now.getKey(), 0L))
            .sum()
        / all;
  }

  private static Map<Path, Long> compilerTimes(Collection<ManagedService> services) {
    Map<Path, Long> times = new HashMap<>();
    for (ManagedService service : services) {
      for (File thread :
          Objects.requireNonNull(new File("/proc/" + service.pid() + "/task").listFiles())) {
        Path path = thread.toPath();
        try {
          if (Files.readString(path.resolve("comm")).contains(" Compiler")) {
            times.put(path, threadNanos(path));
          }
        } catch (IOException e) {
          // The thread has ended.
        }
      }
    }
    return times;
  }

  /** Returns the CPU time of the thread with this directory under {@code /proc}. */
  static long threadNanos(Path thread) throws IOException {
    return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
  }

  /** Returns the CPU time that a running process has used, in nanoseconds. */
  static long nanos(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow(
            () -> HooklineException.error("process " + pid + " has died; see target/bench"))
        .toNanos();
  }

  /** Adds to the report the CPU time per event that each process has used since this snapshot. */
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
