package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NothingInventedTest extends HandWrittenHistory {

  @Test
  void aRowThatNobodySentIsInvented() {
    fixture.row(
        Fixture.intent("acme:github:ghost", Fate.ROW, HOUR, "", Map.of()), false, "block-1");
    assertViolated("NothingInvented");
  }

  @Test
  void detectsARowOfAnInvalidDelivery() {
    fixture.row(FORGED, false, "block-1");
    assertViolated("NothingInvented");
  }

  @Test
  void detectsAnAcknowledgedInvalidDelivery() {
    fixture.attempt(FORGED.identity(), Outcome.OK, 202);
    assertViolated("NothingInvented");
  }

  @Test
  void detectsARowWhoseAttemptsAllFailed() {
    fixture.row(THROTTLED, false, "block-1");
    assertViolated("NothingInvented");
  }

  @Test
  void aRowOfADeliveryThatWasNeverAttemptedIsInvented() {
    Intent planned = Fixture.intent("acme:github:planned", Fate.ROW, HOUR, "", Map.of());
    fixture.intents.add(planned);
    fixture.row(planned, false, "block-1");
    assertViolated("NothingInvented");
  }
}
