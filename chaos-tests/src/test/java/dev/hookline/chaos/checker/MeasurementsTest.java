package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.DeliverySpec;
import dev.hookline.simulator.traffic.SenderHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeasurementsTest extends HandWrittenHistory {

  @Test
  void detectsASizeAboveItsLimit() {
    fixture.sizes.put("checkpoint bytes", 1_001L);
    assertViolated("StateBounded");
  }

  @Test
  void detectsAMissingMeasurementOrLimit() {
    fixture.limits.put("keys", 5L);
    assertViolated("StateBounded");
    fixture.limits.clear();
    fixture.sizes.clear();
    assertViolated("StateBounded");
    fixture.sizes.put("keys", 5L);
    assertViolated("StateBounded");
  }

  @Test
  void detectsASlowOrUnmeasuredDrain() {
    fixture.drainSeconds = 60.1;
    assertViolated("DrainedInTime");
    fixture.drainSeconds = Double.NaN;
    assertViolated("DrainedInTime");
    fixture.drainSeconds = -1;
    assertViolated("DrainedInTime");
  }

  @Test
  void detectsADeliveryThatWasNeverAccepted() {
    DeliverySpec spec = fixture.specs.get(0);
    Attempt acknowledged = new Attempt(spec.identity(), 1, 1, 1, 2, AttemptOutcome.OK, 202, "");
    Attempt unanswered = new Attempt(spec.identity(), 1, 1, 1, 2, AttemptOutcome.UNKNOWN, 503, "");

    assertThat(
            new DrainedInTime()
                .neverAccepted(SenderHistory.of(List.of(spec), List.of(acknowledged))))
        .isEmpty();
    assertThat(
            new DrainedInTime().neverAccepted(SenderHistory.of(List.of(spec), List.of(unanswered))))
        .extracting(Violation::checker)
        .containsExactly("DrainedInTime");
  }
}
