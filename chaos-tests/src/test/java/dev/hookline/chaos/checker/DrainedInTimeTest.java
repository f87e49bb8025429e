package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrainedInTimeTest extends HandWrittenHistory {

  @Test
  void detectsADeliveryThatWasNeverAccepted() {
    DeliverySpec spec = fixture.specs.get(0);
    Attempt acknowledged = new Attempt(spec.identity(), 1, 1, 1, 2, AttemptOutcome.OK, 202, "");
    Attempt unanswered = new Attempt(spec.identity(), 1, 1, 1, 2, AttemptOutcome.UNKNOWN, 503, "");

    assertThat(DrainedInTime.neverAccepted(SenderHistory.of(List.of(spec), List.of(acknowledged))))
        .isEmpty();
    assertThat(DrainedInTime.neverAccepted(SenderHistory.of(List.of(spec), List.of(unanswered))))
        .extracting(Violation::checker)
        .containsExactly("DrainedInTime");
  }
}
