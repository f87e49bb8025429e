package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.PersonCell;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AggregatesAgreeTest extends HandWrittenHistory {

  @Test
  void detectsAChangedHourlyAmount() {
    fixture.hours.merge(Fixture.cell(OPENED, HOUR, "pr_opened"), 1L, Long::sum);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsAMissingWindowAmount() {
    fixture.windows.remove(Fixture.cell(OPENED, HOUR, "reviews"));
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsActivityOfAnIdlePerson() {
    fixture.hours.put(new PersonCell("acme", "github", "8", HOUR, "reviews"), 1L);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsALateEventMissingFromItsHour() {
    fixture.hours.remove(Fixture.cell(LATE, OLD_HOUR, "pr_merged"));
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsALateEventInAWindow() {
    fixture.windows.put(Fixture.cell(LATE, OLD_HOUR, "pr_merged"), 1L);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsAWrongLateFlag() {
    change(fixture.events, OPENED, row -> with(row, row.contentHash(), row.payloadHash(), true));
    assertViolated("AggregatesAgree");
    change(fixture.events, OPENED, row -> with(row, row.contentHash(), row.payloadHash(), false));
    change(fixture.events, LATE, row -> with(row, row.contentHash(), row.payloadHash(), false));
    assertViolated("AggregatesAgree");
  }

  @Test
  void anEventIsLateFourDaysAfterTheEndOfItsHour() {
    long hour = Fixture.NOW - 4 * Fixture.DAY - Fixture.HOUR;
    hour -= hour % Fixture.HOUR;
    long edge = hour + Fixture.HOUR + 4 * Fixture.DAY;
    DeliverySpec spec = Fixture.spec("acme:github:edge", Expectation.ROW, hour, "", Map.of());
    assertThat(EventHours.isLate(spec, edge - 1)).isFalse();
    assertThat(EventHours.isLate(spec, edge)).isTrue();
  }

  @Test
  void anUnknownDeliveryCountsExactlyWhenItIsARow() {
    removeRows(UNKNOWN_STORED);
    fixture.eventsByHour.remove(new TypeCell("acme", "jira", "pull_request", HOUR));
    assertViolated("AggregatesAgree");
    fixture.hours.keySet().removeIf(cell -> cell.person().equals("j1"));
    fixture.windows.keySet().removeIf(cell -> cell.person().equals("j1"));
    assertThat(violations()).isEmpty();
  }

  @Test
  void anAverageIsOverAllMeasuredReviewsOfTheHour() {
    PersonCell cell = Fixture.cell(REVIEW, HOUR, "review_latency_avg_ms");
    assertThat(fixture.averages).containsEntry(cell, 5_000.0);
    fixture.event(review("acme:github:second", HOUR, -1_000L), false, AttemptOutcome.OK);
    fixture.event(review("acme:github:third", HOUR, 1_000L), false, AttemptOutcome.OK);
    fixture.averages.put(cell, 5_000.0 / 3);
    assertThat(violations()).isEmpty();
    fixture.averages.put(cell, 1_666.0);
    assertViolated("AggregatesAgree");
    fixture.averages.put(cell, 5_000.0);
    assertViolated("AggregatesAgree");
    fixture.averages.put(cell, Double.POSITIVE_INFINITY);
    assertViolated("AggregatesAgree");
  }

  @Test
  void anAverageOfZeroIsNotNull() {
    fixture.event(review("acme:github:second", HOUR, -5_000L), false, AttemptOutcome.OK);
    PersonCell cell = Fixture.cell(REVIEW, HOUR, "review_latency_avg_ms");
    assertThat(fixture.averages).containsEntry(cell, 0.0);
    assertThat(violations()).isEmpty();
    fixture.averages.put(cell, Double.NaN);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsAnAverageWithoutReviews() {
    PersonCell cell = Fixture.cell(UNKNOWN_STORED, HOUR, "review_latency_avg_ms");
    assertThat(fixture.averages).containsEntry(cell, Double.NaN);
    fixture.averages.put(cell, 0.0);
    assertViolated("AggregatesAgree");
    fixture.averages.put(cell, Double.POSITIVE_INFINITY);
    assertViolated("AggregatesAgree");
  }

  @Test
  void detectsAMissingAverage() {
    fixture.averages.remove(Fixture.cell(REVIEW, HOUR, "review_latency_avg_ms"));
    assertViolated("AggregatesAgree");
  }

  @Test
  void aLateReviewCountsInTheAverageOfItsHour() {
    fixture.event(review("acme:github:late-review", OLD_HOUR, 3_000L), true, AttemptOutcome.OK);
    assertThat(violations()).isEmpty();
    fixture.averages.put(Fixture.cell(LATE, OLD_HOUR, "review_latency_avg_ms"), Double.NaN);
    assertViolated("AggregatesAgree");
  }

  private static DeliverySpec review(String identity, long hour, long latency) {
    Map<String, Long> amounts =
        Map.of("reviews", 1L, "review_latency_ms", latency, "review_latency_count", 1L);
    return Fixture.spec(identity, Expectation.ROW, hour, "7", amounts);
  }
}
