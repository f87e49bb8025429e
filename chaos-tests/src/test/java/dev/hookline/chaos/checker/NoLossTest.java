package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.clients.gateway.AttemptOutcome;
import org.junit.jupiter.api.Test;

class NoLossTest extends HandWrittenHistory {

  @Test
  void detectsAPermanentlyRejectedValidDelivery() {
    fixture.attempt(THROTTLED.identity(), AttemptOutcome.FAIL, 408);
    assertThat(violations()).as("408 and 429 are retryable").isEmpty();

    fixture.attempt(THROTTLED.identity(), AttemptOutcome.FAIL, 401);
    assertViolated("NoLoss");
  }

  @Test
  void anEventThatIsMissingEverywhereIsLost() {
    removeRows(WITHOUT_TIME);
    fixture.eventsByHour.remove(
        new TypeCell("acme", "github", "pull_request", HOUR + Fixture.HOUR));
    assertViolated("NoLoss");
  }

  @Test
  void detectsAHiddenRowEvenWithoutAcknowledgement() {
    fixture.physical.add(Fixture.rowOf(UNKNOWN_NOT_STORED, false, "block-1"));
    assertViolated("NoLoss");
  }
}
