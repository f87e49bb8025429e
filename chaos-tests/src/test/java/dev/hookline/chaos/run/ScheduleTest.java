package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.nemesis.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleTest {

  @Test
  void theThoroughTestsInjectEveryKind() {
    assertThat(
            List.of(
                EveryFaultIT.MAIN,
                EveryFaultIT.VARIED,
                ClusterIT.ON_ONE_HOST,
                RecoveryIT.SCHEDULE,
                RecoveryIT.LOST_STATE))
        .flatExtracting(Schedule::faults)
        .extracting(Fault::kind)
        .containsExactlyInAnyOrderElementsOf(FaultKinds.ALL);
  }
}
