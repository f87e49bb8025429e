package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.nemesis.Resource;
import java.util.Comparator;
import org.junit.jupiter.api.Test;

/** Injects each kind of fault that needs one broker and loses no data, on one stack. */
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
