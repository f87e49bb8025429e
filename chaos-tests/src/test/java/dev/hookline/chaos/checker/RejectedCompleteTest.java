package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.clients.gateway.AttemptOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejectedCompleteTest extends HandWrittenHistory {

  @Test
  void anAcceptedRejectThatIsNotReportedIsMissing() {
    fixture.rejected.clear();
    assertViolated("RejectedComplete");
  }

  @Test
  void aRejectMayBeReportedForEachAttemptOfUnknownOutcomeAndNoMore() {
    fixture.rejected.add(receivedAt(1));
    assertThat(violations()).isEmpty();
    fixture.rejected.add(receivedAt(2));
    assertViolated("RejectedComplete");
  }

  @Test
  void aRetryOfTheProducerIsNoFurtherAttempt() {
    fixture.rejected.add(rejectOf(UNREADABLE));
    fixture.rejected.add(rejectOf(UNREADABLE));
    assertThat(violations()).isEmpty();
  }

  private static RejectedRow receivedAt(long millis) {
    return new RejectedRow(
        UNREADABLE.identity(), "unreadable_payload", UNREADABLE.bodyHash(), millis);
  }

  @Test
  void aRejectThatWasAcceptedTwiceMustBeReportedTwice() {
    fixture.attempt(UNREADABLE.identity(), AttemptOutcome.OK, 202);
    assertViolated("RejectedComplete");
    fixture.rejected.add(rejectOf(UNREADABLE));
    assertThat(violations()).isEmpty();
  }

  @Test
  void aValidDeliveryMustNotBeRejected() {
    fixture.rejected.add(new RejectedRow(OPENED.identity(), "identity_conflict", "other", 0));
    assertViolated("RejectedComplete");
  }

  @Test
  void detectsARejectWithAnotherHash() {
    fixture.rejected.set(
        0, new RejectedRow(UNREADABLE.identity(), "unreadable_payload", "other", 0));
    assertViolated("RejectedComplete");
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity_conflict", "malformed_body", "content_hash_mismatch", ""})
  void detectsARejectWithAnotherReason(String reason) {
    fixture.rejected.set(
        0, new RejectedRow(UNREADABLE.identity(), reason, UNREADABLE.bodyHash(), 0));
    assertViolated("RejectedComplete");
  }

  @Test
  void aRejectMustNotBeARowAsWell() {
    fixture.row(UNREADABLE, false, "block-1");
    assertViolated("RejectedComplete");
  }
}
