package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.nemesis.Resource;
import dev.hookline.testsupport.junit.Thorough;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Injects every kind of fault that runs on one broker and loses no data. {@link ClusterIT} and
 * {@link RecoveryIT} inject the other kinds.
 */
class EveryFaultIT {

  /**
   * The faults that vary another one, or that another class injects into a real job. Each stops the
   * job, so they can only run one after another.
   */
  private static final Set<FaultKind> VARIATIONS =
      Set.of(
          PipelineFault.KILL_TASKMANAGER, // KILL_IN_CHECKPOINT
          PipelineFault.RESTART_TASKMANAGER, // KILL_IN_CHECKPOINT
          PipelineFault.PAUSE_TASKMANAGER, // ZOMBIE_TASKMANAGER
          PipelineFault.PAUSE_JOBMANAGER, // KILL_JOBMANAGER
          PipelineFault.RESTART_JOBMANAGER, // KILL_JOBMANAGER
          PipelineFault.JOB_DOWN, // KILL_JOBMANAGER
          PipelineFault.ROLLING_RESTART, // the other restarts
          PipelineFault.SAVEPOINT, // UpgradeIT
          PipelineFault.RESCALE, // UpgradeIT
          PipelineFault.CUT_INSERT, // DROP_RESPONSE
          PipelineFault.BREAK_VIEW, // ViewFaultsIT
          PipelineFault.FULL_DISK); // FullDiskIT

  static final Schedule MAIN = schedule(kind -> !VARIATIONS.contains(kind));
  static final Schedule VARIED = schedule(VARIATIONS::contains);

  /**
   * Half the default rate. The faults leave the job little time to write, and on a slow machine a
   * larger backlog could outlast the timeout of a fault that waits for a new event.
   */
  private static final int DELIVERIES_PER_SECOND = 10;

  @Test
  void theMainFaultsTakeEffectWithoutViolations() throws Exception {
    ShortSchedules.assertPasses(MAIN);
  }

  @Test
  @Thorough
  void theirVariationsTakeEffectWithoutViolations() throws Exception {
    ShortSchedules.assertPasses(VARIED);
  }

  /**
   * The deletion comes first, because merges are blocked, and its mutations visit every part that
   * the run has written. Faults of the job take longest, so they come next, and the shorter faults
   * run concurrently with them.
   */
  private static Schedule schedule(Predicate<FaultKind> chosen) {
    Schedule faults =
        ShortSchedules.overlapping(
            20_268,
            FaultKinds.DEFAULTS.stream()
                .filter(chosen.and(kind -> kind != PipelineFault.KILL_LEADER))
                .sorted(
                    Comparator.comparing((FaultKind kind) -> kind != PipelineFault.KILL_IN_DELETION)
                        .thenComparing(kind -> !kind.resources().contains(Resource.JOB)))
                .toList());
    return new Schedule(
        faults.seed(), 1, faults.steps(), faults.minTraffic(), DELIVERIES_PER_SECOND);
  }
}
