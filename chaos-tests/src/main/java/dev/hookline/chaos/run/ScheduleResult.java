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

  /** For each kind of fault that ran alone, the seconds until the next checkpoint completed. */
  final Map<String, Double> recoverySeconds = new TreeMap<>();

  /**
   * For each kind of fault that ran alone, the seconds until rows arrived again. It is measured
   * only with {@code --hosts}.
   */
  final Map<String, Double> rowsFlowSeconds = new TreeMap<>();

  /** The processes that exited unexpectedly and were restarted, with one entry for each restart. */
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
