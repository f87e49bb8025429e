package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowTimeCheckTest extends HandWrittenHistory {

  private static final long SECOND = 1_000;

  /**
   * Changes a row's time of receipt. Its hour and lateness stay the same, because the delivery has
   * its own event time.
   */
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
  void allowsTheOffsetOfAWrongClockOnlyForItsGatewayAndPeriod() {
    Instant now = Instant.ofEpochMilli(Fixture.NOW);
    Duration offset = Duration.ofMinutes(10);
    attempt(OPENED, Fixture.NOW + 60 * SECOND, Fixture.NOW + 61 * SECOND, AttemptOutcome.OK);
    SenderHistory history = SenderHistory.of(fixture.specs, fixture.attempts);
    Instant from = now.plusSeconds(50);
    Instant until = now.plusSeconds(70);

    assertThat(new WrongClock(2, from, until, offset).addShiftedAttempts(history).attempts())
        .hasSize(history.attempts().size() + 1)
        .anyMatch(attempt -> attempt.startMillis() == Fixture.NOW + 660 * SECOND);
    assertThat(new WrongClock(1, from, until, offset).addShiftedAttempts(history).attempts())
        .isEqualTo(history.attempts());
    assertThat(new WrongClock(2, until, until, offset).addShiftedAttempts(history).attempts())
        .isEqualTo(history.attempts());
  }

  @Test
  void aWrongClockCausesNoViolationByItself() {
    SenderHistory history = SenderHistory.of(fixture.specs, fixture.attempts);
    Instant now = Instant.ofEpochMilli(Fixture.NOW);
    WrongClock clock = new WrongClock(1, Instant.EPOCH, now, Duration.ofMinutes(10));
    List<Attempt> attempts = clock.addShiftedAttempts(history).attempts();
    assertThat(attempts).hasSizeGreaterThan(fixture.attempts.size());

    fixture.attempts.clear();
    fixture.attempts.addAll(attempts);
    assertThat(violations()).isEmpty();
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
