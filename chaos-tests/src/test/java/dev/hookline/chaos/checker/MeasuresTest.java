package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What grew beyond its limit, was not measured, or did not settle in time. */
class MeasuresTest extends HandWrittenHistory {

  @Test
  void whatGrowsBeyondItsLimitIsUnbounded() {
    world.sizes.put("checkpoint bytes", 1_001L);
    assertRed("StateBounded");
  }

  @Test
  void whatHasALimitAndWasNotMeasuredIsUnbounded() {
    world.limits.put("keys", 5L);
    assertRed("StateBounded");
    world.limits.clear();
    world.sizes.clear();
    assertRed("StateBounded");
    world.sizes.put("keys", 5L);
    assertRed("StateBounded");
  }

  @Test
  void aSlowDrainAndOneThatWasNotMeasuredAreRed() {
    world.drainSeconds = 60.1;
    assertRed("DrainedInTime");
    world.drainSeconds = Double.NaN;
    assertRed("DrainedInTime");
    world.drainSeconds = -1;
    assertRed("DrainedInTime");
  }

  @Test
  void aDeliveryThatNoGatewayEverAcceptedIsRed() {
    Intent intent = world.intents.get(0);
    Attempt acknowledged = new Attempt(intent.identity(), 1, 1, 1, 2, Outcome.OK, 202, "");
    Attempt unanswered = new Attempt(intent.identity(), 1, 1, 1, 2, Outcome.UNKNOWN, 503, "");

    assertThat(DrainedInTime.unanswered(History.of(List.of(intent), List.of(acknowledged))))
        .isEmpty();
    assertThat(DrainedInTime.unanswered(History.of(List.of(intent), List.of(unanswered))))
        .extracting(Violation::checker)
        .containsExactly("DrainedInTime");
  }
}
