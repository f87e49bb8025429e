package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for checker tests, with a hand-written history and the correct tables for it. Each
 * test corrupts the tables, and expects violations from exactly the responsible checkers.
 */
abstract class HandWrittenHistory {

  /**
   * The start of the hour from 09:00 to 10:00, which precedes the hour in which all deliveries are
   * received.
   */
  static final long HOUR = Fixture.NOW / Fixture.HOUR * Fixture.HOUR - Fixture.HOUR;

  /** The start of an hour that ended more than 4 days ago, so that its events are late. */
  static final long OLD_HOUR = HOUR - 6 * Fixture.DAY;

  static final DeliverySpec OPENED =
      Fixture.spec("acme:github:opened", Expectation.ROW, HOUR, "7", Map.of("pr_opened", 1L));
  static final DeliverySpec REVIEW =
      Fixture.spec(
          "acme:github:review",
          Expectation.ROW,
          HOUR + Fixture.HOUR - 1,
          "7",
          Map.of("reviews", 1L, "review_latency_ms", 5_000L, "review_latency_count", 1L));
  static final DeliverySpec LATE =
      Fixture.spec("acme:github:late", Expectation.ROW, OLD_HOUR, "7", Map.of("pr_merged", 1L));
  static final DeliverySpec OTHER_ORG =
      Fixture.spec("globex:github:opened", Expectation.ROW, HOUR, "7", Map.of("pr_opened", 1L));
  static final DeliverySpec UNKNOWN_STORED =
      Fixture.spec("acme:jira:maybe", Expectation.ROW, HOUR, "j1", Map.of("issues_created", 1L));
  static final DeliverySpec UNKNOWN_NOT_STORED =
      Fixture.spec("acme:jira:gone", Expectation.ROW, HOUR, "j1", Map.of("issues_created", 1L));
  static final DeliverySpec WITHOUT_TIME =
      Fixture.spec("acme:github:timeless", Expectation.ROW, 0, "", Map.of());
  private static final DeliverySpec BOT =
      Fixture.spec("acme:github:bot", Expectation.ROW, HOUR, "", Map.of("pr_opened", 1L));
  static final DeliverySpec UNREADABLE =
      Fixture.spec("acme:github:unreadable", Expectation.REJECTED, HOUR, "", Map.of());
  static final DeliverySpec FORGED =
      Fixture.spec("acme:github:forged", Expectation.REFUSED, HOUR, "", Map.of());
  static final DeliverySpec THROTTLED =
      Fixture.spec("acme:github:unlucky", Expectation.ROW, HOUR, "7", Map.of("pr_opened", 1L));

  final Fixture fixture = new Fixture();

  @BeforeEach
  void createCorrectData() {
    fixture
        .event(OPENED, false, AttemptOutcome.OK)
        .attempt(OPENED.identity(), AttemptOutcome.OK, 200)
        .event(REVIEW, false, AttemptOutcome.OK)
        .event(LATE, true, AttemptOutcome.OK)
        .event(OTHER_ORG, false, AttemptOutcome.OK)
        .event(UNKNOWN_STORED, false, AttemptOutcome.UNKNOWN)
        .event(WITHOUT_TIME, false, AttemptOutcome.OK)
        .event(BOT, false, AttemptOutcome.OK);
    fixture.specs.addAll(List.of(UNKNOWN_NOT_STORED, UNREADABLE, FORGED, THROTTLED));
    fixture
        .attempt(UNKNOWN_NOT_STORED.identity(), AttemptOutcome.UNKNOWN, 503)
        .attempt(UNREADABLE.identity(), AttemptOutcome.UNKNOWN, 0)
        .attempt(UNREADABLE.identity(), AttemptOutcome.OK, 202)
        .attempt(FORGED.identity(), AttemptOutcome.FAIL, 401)
        .attempt(THROTTLED.identity(), AttemptOutcome.FAIL, 429);
    fixture.rejected.add(rejectOf(UNREADABLE));
  }

  static RejectedRow rejectOf(DeliverySpec spec) {
    return new RejectedRow(spec.identity(), "unreadable_payload", spec.bodyHash(), 0);
  }

  List<Violation> violations() {
    return Checkers.check(fixture.observations());
  }

  void assertViolated(String... checkers) {
    Set<String> violated = new TreeSet<>();
    violations().forEach(violation -> violated.add(violation.checker()));
    assertThat(violated).as("violations: %s", violations()).containsExactlyInAnyOrder(checkers);
  }

  void change(List<EventRow> rows, DeliverySpec spec, UnaryOperator<EventRow> change) {
    rows.replaceAll(row -> row.identity().equals(spec.identity()) ? change.apply(row) : row);
  }

  void removeRows(DeliverySpec spec) {
    fixture.physical.removeIf(row -> row.identity().equals(spec.identity()));
    fixture.events.removeIf(row -> row.identity().equals(spec.identity()));
    fixture.ledger.removeIf(row -> row.identity().equals(spec.identity()));
  }

  static EventRow with(EventRow row, String contentHash, String payloadHash, boolean late) {
    return new EventRow(
        row.identity(),
        row.eventType(),
        contentHash,
        payloadHash,
        row.payloadSize(),
        row.eventTimeMillis(),
        row.receivedAtMillis(),
        late,
        row.ingestBlock());
  }
}
