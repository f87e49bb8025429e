package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.nemesis.Resource;
import dev.hookline.testsupport.junit.Thorough;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

/**
 * Injects every kind of fault that runs on one broker and loses no data, all on one stack. If this
 * slow test is skipped, {@link ClusterIT}, {@link RecoveryIT} and the demo still put a whole stack
 * through faults, and each component's own tests cover the other kinds.
 */
@Thorough
class EveryFaultIT {

  /**
   * The schedule. Faults of the job take longest, so they are sorted first, and the shorter faults
   * run concurrently with them.
   */
  static final Schedule SCHEDULE =
      ShortSchedules.overlapping(
          20_268,
          FaultKinds.DEFAULTS.stream()
              .filter(kind -> kind != PipelineFault.KILL_LEADER)
              .sorted(Comparator.comparing(kind -> !kind.resources().contains(Resource.JOB)))
              .toList());

  @Test
  void everyFaultTakesEffectWithoutViolations() throws Exception {
    ShortSchedules.assertPasses(SCHEDULE);
  }
}
