package dev.hookline.metrics.chaos;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.chaos.run.ShortSchedules;
import dev.hookline.testsupport.junit.Thorough;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Injects the faults that affect the worker into a stack with the application, and checks the
 * facts. {@code FactStoreFaultsIT} tests the same guarantee without a stack.
 */
@Thorough
class MetricsFaultsIT {
  @Test
  void theFactsEqualAFreshComputationAfterKills() throws Exception {
    List<FaultKind> kinds =
        List.of(
            PipelineFault.KILL_IN_FACTS,
            PipelineFault.KILL_CLICKHOUSE,
            PipelineFault.KILL_TASKMANAGER);
    ShortSchedules.assertPasses(ShortSchedules.overlapping(2, kinds));
  }
}
