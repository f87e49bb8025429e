package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.DataLoss.Span;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the checkers after a data loss. Times are in seconds after the fixture's deliveries: the
 * loss is at 100, and the recovery ends at 120.
 */
class DataLossTest extends HandWrittenHistory {

  private static final String GONE = "acme:github:gone";
  private static final Optional<Span> NO_SPAN = Optional.empty();

  @ParameterizedTest
  @CsvSource({
    "60, 50, 115, false",
    "40, 50, 115, true", // before the span
    "90, 50,  80, true", // after it
    "105, 50, 115, true" // in it, but accepted by the new Kafka
  })
  void anEventMayBeMissingOnlyWithinTheNamedSpan(int sent, int from, int until, boolean lost) {
    send(sent, 202);

    assertThat(violated(loss(List.of(), span(from, until))))
        .isEqualTo(lost ? List.of("NoLoss") : List.of());
  }

  @Test
  void aCustomSourceAcceptsANewEventWith200() {
    String identity = "acme:custom-backend:gone";
    long start = at(60).toEpochMilli();
    fixture.specs.add(Fixture.spec(identity, Expectation.ROW, HOUR, "", Map.of()));
    fixture.attempts.add(new Attempt(identity, 1, 1, start, start, AttemptOutcome.OK, 200, ""));
    assertThat(violated(loss(List.of(), span(50, 115)))).isEmpty();
    assertThat(violated(loss(List.of(), span(70, 115)))).containsExactly("NoLoss");
  }

  @Test
  void withoutASpanNoEventMayBeMissing() {
    send(60, 202);

    assertThat(violated(loss(List.of(), NO_SPAN))).containsExactly("NoLoss");
  }

  @Test
  void aRedeliveryAfterTheRecoveryMustArrive() {
    send(60, 202);
    send(115, 200);
    assertThat(violated(loss(List.of(), span(50, 105)))).isEmpty();

    send(125, 200);
    assertThat(violated(loss(List.of(), span(50, 105)))).containsExactly("NoLoss");
  }

  @Test
  void noSpanExcusesWhatTheJobHadWritten() {
    send(60, 202);
    assertThat(violated(loss(List.of(GONE), span(50, 115)))).containsExactly("NoLoss");

    List<String> twoRejects = List.of(UNREADABLE.identity(), UNREADABLE.identity());
    assertThat(violated(loss(twoRejects, span(50, 115)))).containsExactly("NoLoss");
  }

  @Test
  void aRecoveryExcusesNoDuplicate() {
    fixture.physical.add(Fixture.rowOf(OPENED, false, "block-2"));

    assertThat(violated(loss(List.of(), span(50, 115)))).containsExactly("NoDuplicates");
  }

  /** Sends an event that has no row. */
  private void send(int second, int status) {
    if (status == 202) {
      fixture.specs.add(Fixture.spec(GONE, Expectation.ROW, HOUR, "", Map.of()));
    }
    long start = at(second).toEpochMilli();
    fixture.attempts.add(new Attempt(GONE, 1, 1, start, start + 10, AttemptOutcome.OK, status, ""));
  }

  private List<String> violated(DataLoss loss) {
    return Checkers.check(fixture.observations().after(loss)).stream()
        .map(Violation::checker)
        .distinct()
        .toList();
  }

  private static DataLoss loss(List<String> written, Optional<Span> missing) {
    return new DataLoss(written, at(100), at(120), missing, List.of());
  }

  private static Optional<Span> span(int from, int until) {
    return Optional.of(new Span(at(from), at(until)));
  }

  private static Instant at(int second) {
    return Instant.ofEpochMilli(Fixture.NOW).plusSeconds(second);
  }
}
