package dev.hookline.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link InFlightRecords}, in which a mistake would let kill-before-response count as
 * effective when it hit nothing.
 */
class InFlightRecordsTest {
  private static final long KILL = 10_000;
  private static final InFlightRecords RECORDS = new InFlightRecords(1, KILL);
  private static final Attempt NO_RESPONSE =
      attempt(1, KILL - 900, KILL + 3, AttemptOutcome.UNKNOWN, 0);

  @Test
  void findsARecordWhoseSenderGotNoResponse() {
    assertThat(inFlight(NO_RESPONSE)).containsExactly("one");
    assertThat(inFlight(attempt(1, KILL, KILL, AttemptOutcome.UNKNOWN, 0))).containsExactly("one");
  }

  @Test
  void ignoresARecordWithoutAnAttemptBeforeTheKill() {
    assertThat(RECORDS.find(Set.of("other"), List.of(NO_RESPONSE))).isEmpty();
    assertThat(inFlight(attempt(1, KILL + 1, KILL + 3, AttemptOutcome.UNKNOWN, 0))).isEmpty();
  }

  @Test
  void ignoresAnAttemptWithAnyResponse() {
    assertThat(inFlight(attempt(1, KILL - 900, KILL + 3, AttemptOutcome.UNKNOWN, 503))).isEmpty();
    assertThat(inFlight(attempt(1, KILL - 900, KILL + 3, AttemptOutcome.OK, 202))).isEmpty();
    assertThat(inFlight(attempt(1, KILL - 900, KILL + 3, AttemptOutcome.FAIL, 429))).isEmpty();
  }

  @Test
  void ignoresAnAttemptThatEndedBeforeTheKill() {
    assertThat(inFlight(attempt(1, KILL - 900, KILL - 1, AttemptOutcome.UNKNOWN, 0))).isEmpty();
  }

  @Test
  void ignoresARecordThatAnotherGatewayMayHaveWritten() {
    assertThat(inFlight(attempt(2, KILL - 900, KILL + 3, AttemptOutcome.UNKNOWN, 0)))
        .as("only the other gateway")
        .isEmpty();
    assertThat(inFlight(NO_RESPONSE, attempt(2, KILL - 800, KILL + 900, AttemptOutcome.OK, 202)))
        .as("both gateways")
        .isEmpty();
    assertThat(
            inFlight(
                attempt(2, KILL - 9_000, KILL - 5_000, AttemptOutcome.UNKNOWN, 0), NO_RESPONSE))
        .as("timed out, but may have been written")
        .isEmpty();
    assertThat(inFlight(NO_RESPONSE, attempt(2, KILL + 200, KILL + 900, AttemptOutcome.OK, 202)))
        .as("sent after the kill")
        .containsExactly("one");
  }

  @Test
  void ignoresAnAcknowledgedRecordWithADuplicateInFlight() {
    assertThat(
            inFlight(attempt(1, KILL - 3_000, KILL - 1_000, AttemptOutcome.OK, 202), NO_RESPONSE))
        .as("response before the kill")
        .isEmpty();
    assertThat(inFlight(NO_RESPONSE, attempt(1, KILL - 950, KILL + 2, AttemptOutcome.OK, 202)))
        .as("response read after the kill")
        .isEmpty();
    assertThat(
            inFlight(
                attempt(1, KILL - 3_000, KILL - 1_000, AttemptOutcome.UNKNOWN, 503), NO_RESPONSE))
        .as("nothing was confirmed")
        .containsExactly("one");
    assertThat(
            inFlight(NO_RESPONSE, attempt(1, KILL + 5_000, KILL + 6_000, AttemptOutcome.OK, 202)))
        .as("confirmed by its next process")
        .containsExactly("one");
  }

  private static Set<String> inFlight(Attempt... history) {
    return RECORDS.find(Set.of("one"), List.of(history));
  }

  private static Attempt attempt(
      int gateway, long start, long end, AttemptOutcome outcome, int status) {
    return new Attempt("one", 1, gateway, start, end, outcome, status, "");
  }
}
