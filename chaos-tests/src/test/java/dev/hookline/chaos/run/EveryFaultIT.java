package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.nemesis.Resource;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

/**
 * Injects every kind of fault that runs on one broker and loses no data, all on one stack. {@link
 * ClusterIT} and {@link RecoveryIT} inject the other kinds.
 */
class EveryFaultIT {

  /**
   * The schedule. The deletion comes first, because merges are blocked, and its mutations visit
   * every part that the run has written. Faults of the job take longest, so they come next, and the
   * shorter faults run concurrently with them.
   */
  static final Schedule SCHEDULE =
      ShortSchedules.overlapping(
          20_268,
          FaultKinds.DEFAULTS.stream()
              .filter(kind -> kind != PipelineFault.KILL_LEADER)
              .sorted(
                  Comparator.comparing((FaultKind kind) -> kind != PipelineFault.KILL_IN_DELETION)
                      .thenComparing(kind -> !kind.resources().contains(Resource.JOB)))
              .toList());

  /**
   * Half the default rate. The faults leave the job little time to write, and on a slow machine a
   * larger backlog could outlast the timeout of a fault that waits for a new event.
   */
  private static final int DELIVERIES_PER_SECOND = 10;

  @Test
  void everyFaultTakesEffectWithoutViolations() throws Exception {
    ShortSchedules.assertPasses(
        new Schedule(
            SCHEDULE.seed(), 1, SCHEDULE.steps(), SCHEDULE.minTraffic(), DELIVERIES_PER_SECOND));
  }
}
