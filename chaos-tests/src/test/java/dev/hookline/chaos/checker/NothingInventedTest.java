package dev.hookline.chaos.checker;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NothingInventedTest extends HandWrittenHistory {

  @Test
  void aRowThatNobodySentIsInvented() {
    fixture.row(
        Fixture.spec("acme:github:ghost", Expectation.ROW, HOUR, "", Map.of()), false, "block-1");
    assertViolated("NothingInvented");
  }

  @Test
  void detectsARowOfAnInvalidDelivery() {
    fixture.row(FORGED, false, "block-1");
    assertViolated("NothingInvented");
  }

  @Test
  void detectsAnAcknowledgedInvalidDelivery() {
    fixture.attempt(FORGED.identity(), AttemptOutcome.OK, 202);
    assertViolated("NothingInvented");
  }

  @Test
  void detectsARowWhoseAttemptsAllFailed() {
    fixture.row(THROTTLED, false, "block-1");
    assertViolated("NothingInvented");
  }

  @Test
  void aRowOfADeliveryThatWasNeverAttemptedIsInvented() {
    DeliverySpec planned = Fixture.spec("acme:github:planned", Expectation.ROW, HOUR, "", Map.of());
    fixture.specs.add(planned);
    fixture.row(planned, false, "block-1");
    assertViolated("NothingInvented");
  }
}
