package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class PayloadIntactTest extends HandWrittenHistory {

  @Test
  void detectsAChangedContentHash() {
    change(fixture.events, OPENED, row -> with(row, "other", row.payloadHash(), row.late()));
    assertViolated("PayloadIntact");
  }

  @Test
  void detectsAChangedPayloadWithACorrectHash() {
    change(fixture.physical, OPENED, row -> with(row, row.contentHash(), "other", row.late()));
    assertViolated("PayloadIntact");
  }

  @Test
  void detectsAMissingPayload() {
    change(fixture.events, OPENED, row -> with(row, row.contentHash(), "", row.late()));
    assertViolated("PayloadIntact");
  }

  @Test
  void detectsAChangedSize() {
    UnaryOperator<EventRow> oneByteMore = row -> with(row, row.eventType(), row.payloadSize() + 1);
    change(fixture.physical, OTHER_ORG, oneByteMore);
    assertViolated("PayloadIntact");
    change(fixture.events, OTHER_ORG, oneByteMore);
    TypeCell cell = new TypeCell("globex", "github", "pull_request", HOUR);
    fixture.eventsByHour.compute(
        cell, (any, count) -> new TypeCount(count.events(), count.averagePayloadBytes() + 1));
    assertViolated("PayloadIntact", "ViewsAgree");
  }

  @Test
  void detectsAChangedEventType() {
    UnaryOperator<EventRow> retyped = row -> with(row, "push", row.payloadSize());
    change(fixture.physical, OTHER_ORG, retyped);
    assertViolated("PayloadIntact");
    change(fixture.events, OTHER_ORG, retyped);
    TypeCell cell = new TypeCell("globex", "github", "pull_request", HOUR);
    fixture.eventsByHour.put(
        new TypeCell("globex", "github", "push", HOUR), fixture.eventsByHour.remove(cell));
    assertViolated("PayloadIntact", "ViewsAgree");
  }

  private static EventRow with(EventRow row, String eventType, long payloadSize) {
    return new EventRow(
        row.identity(),
        eventType,
        row.contentHash(),
        row.payloadHash(),
        payloadSize,
        row.eventTimeMillis(),
        row.receivedAtMillis(),
        row.late(),
        row.ingestBlock());
  }

  @Test
  void aLargeBodyNeedsItsPayloadToo() {
    DeliverySpec large =
        new DeliverySpec(
            "acme:github:large",
            "acme",
            "github",
            "push",
            "body",
            "json",
            1024 * 1024 + 1,
            HOUR,
            Expectation.ROW,
            "",
            Map.of());
    fixture.event(large, false, AttemptOutcome.OK);
    assertThat(violations()).isEmpty();
    UnaryOperator<EventRow> without = row -> with(row, row.contentHash(), "", row.late());
    change(fixture.events, large, without);
    change(fixture.physical, large, without);
    assertViolated("PayloadIntact");
  }
}
