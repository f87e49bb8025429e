package dev.hookline.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FaultResultTest {
  private static final Instant STARTED = Instant.parse("2026-03-02T10:00:00Z");
  private static final Instant INJECTED = STARTED.plusSeconds(20);
  private static final Instant HEALED = STARTED.plusSeconds(30);

  @Test
  void recoveryStartsAtTheKillOrAtTheHealing() {
    assertThat(result(PipelineFault.KILL_BEFORE_COMMIT, true, INJECTED).recoveryStart())
        .isEqualTo(INJECTED);
    assertThat(result(PipelineFault.KILL_KAFKA, true, INJECTED).recoveryStart()).isEqualTo(HEALED);
  }

  @Test
  void withoutAnEffectRecoveryStartsAtTheHealing() {
    for (FaultKind kind : PipelineFault.values()) {
      assertThat(result(kind, false, STARTED).recoveryStart()).as(kind.label()).isEqualTo(HEALED);
      assertThat(result(kind, false, INJECTED).recoveryStart()).as(kind.label()).isEqualTo(HEALED);
    }
  }

  private static FaultResult result(FaultKind kind, boolean tookEffect, Instant injectedAt) {
    Fault fault = new Fault(kind, 1, Duration.ZERO, Duration.ZERO);
    return new FaultResult(fault, tookEffect, "evidence", STARTED, injectedAt, HEALED, false);
  }
}
