package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Tables.EventRow;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.DeliverySpec;
import org.junit.jupiter.api.Test;

class RowTimesTest extends HandWrittenHistory {

  private static final long SECOND = 1_000;

  /** Moves the receipt only: the hour and the lateness of a delivery that names its time stay. */
  private void receive(DeliverySpec spec, long millis) {
    change(
        fixture.events,
        spec,
        row ->
            new EventRow(
                row.identity(),
                row.eventType(),
                row.contentHash(),
                row.payloadHash(),
                row.payloadSize(),
                row.eventTimeMillis(),
                millis,
                row.late(),
                row.ingestBlock()));
  }

  private void attempt(DeliverySpec spec, long start, long end, AttemptOutcome outcome) {
    int status = outcome == AttemptOutcome.OK ? 202 : outcome == AttemptOutcome.FAIL ? 429 : 0;
    fixture.attempts.add(new Attempt(spec.identity(), 9, 2, start, end, outcome, status, ""));
  }

  @Test
  void detectsAReceiptBeforeTheRequest() {
    receive(OPENED, Fixture.NOW - 10);
    assertThat(violations()).isEmpty();
    receive(OPENED, Fixture.NOW - 11);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsAReceiptAfterTheLastResponse() {
    receive(OTHER_ORG, Fixture.NOW + 1);
    assertThat(violations()).isEmpty();
    receive(OTHER_ORG, Fixture.NOW + 2);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsAGatewayClockThatIsDaysAhead() {
    long ahead = Fixture.NOW + 5 * Fixture.DAY;
    receive(LATE, ahead);
    assertThat(violations())
        .singleElement()
        .satisfies(violation -> assertThat(violation.checker()).isEqualTo("AggregatesAgree"))
        .satisfies(violation -> assertThat(violation.text()).contains("received", "in flight"));
  }

  @Test
  void aTimedOutRequestMayBeReceivedUpToAMinuteLater() {
    receive(UNKNOWN_STORED, Fixture.NOW + 1 + 60 * SECOND);
    assertThat(violations()).isEmpty();
    receive(UNKNOWN_STORED, Fixture.NOW + 2 + 60 * SECOND);
    assertViolated("AggregatesAgree");
  }

  @Test
  void anyPossiblyAcceptedAttemptExplainsARow() {
    long later = Fixture.NOW + 600 * SECOND;
    attempt(UNKNOWN_STORED, later, later + SECOND, AttemptOutcome.OK);
    receive(UNKNOWN_STORED, Fixture.NOW);
    assertThat(violations()).isEmpty();
    receive(UNKNOWN_STORED, later + SECOND);
    assertThat(violations()).isEmpty();
    receive(UNKNOWN_STORED, later - SECOND);
    assertViolated("AggregatesAgree");
  }

  @Test
  void aFailedAttemptExplainsNoRow() {
    long before = Fixture.NOW - 600 * SECOND;
    attempt(OPENED, before, before + SECOND, AttemptOutcome.FAIL);
    assertThat(violations()).isEmpty();
    receive(OPENED, before);
    assertViolated("AggregatesAgree");
  }
}
