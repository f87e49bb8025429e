package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.nemesis.Resource;
import dev.hookline.testsupport.junit.Thorough;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

/**
 * Injects each kind of fault that needs one broker and loses no data, on one stack. Without it,
 * {@link ClusterIT}, {@link RecoveryIT} and the demo still run a whole stack through faults, and
 * each component's own tests have the other kinds.
 */
@Thorough
class EveryFaultIT {

  /** The job's faults take longest, so each of them starts a step that shorter faults join. */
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
