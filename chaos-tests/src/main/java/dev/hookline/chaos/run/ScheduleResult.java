package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.nemesis.FaultResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The result of one schedule. {@link ScheduleRun} fills it in as it proceeds. */
final class ScheduleResult {

  final long seed;
  final List<FaultResult> faults = new ArrayList<>();
  final List<Violation> violations = new ArrayList<>();

  /** Why the schedule is inconclusive, such as a fault that had no effect. */
  final List<String> inconclusive = new ArrayList<>();

  /** By kind, the time from a single fault to the next completed checkpoint. */
  final Map<String, Double> recoverySeconds = new TreeMap<>();

  /** By kind, the time from a single fault until rows flow again. Only on hosts. */
  final Map<String, Double> rowsFlowSeconds = new TreeMap<>();

  /** The name of a process for each time that it exited unexpectedly and was restarted. */
  final List<String> restarted = new ArrayList<>();

  int concurrentFaults;
  DeliveryCounts deliveries;
  StatusCounts status = StatusCounts.NONE;
  long newRows;

  ScheduleResult(long seed) {
    this.seed = seed;
  }

  boolean passed() {
    return violations.isEmpty() && inconclusive.isEmpty();
  }

  long countViolations(String checker) {
    return violations.stream().filter(violation -> violation.checker().equals(checker)).count();
  }
}
