package dev.hookline.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.Request;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Providers;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.ScheduledDelivery;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the workload's expected results agree with the job's. Both implement
 * docs/reference/events.md independently.
 */
@Tag("bulk")
class ExpectedEventTest {

  private static final Instant NOW = Instant.parse("2026-03-02T10:30:00.123Z");

  private final WebhookNormalizer job = new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  @Test
  void theJobNormalizesEachDeliveryAsExpected() {
    ChaosWorkload workload =
        new ChaosWorkload(2026, Clock.fixed(NOW, ZoneOffset.UTC), (org, source) -> "secret");
    int rows = 0;
    for (int i = 0; i < 2_500; i++) {
      ScheduledDelivery scheduled = workload.get();
      if (scheduled.spec().expectation() == Expectation.ROW) {
        rows++;
        assertRow(scheduled);
      } else if (scheduled.spec().expectation() == Expectation.REJECTED) {
        assertThat(read(scheduled))
            .isInstanceOfSatisfying(
                NormalizeResult.Unreadable.class,
                unreadable ->
                    assertThat(unreadable.reason()).isEqualTo(RejectReason.UNREADABLE_PAYLOAD));
      }
    }
    assertThat(rows).isGreaterThan(2_250);
  }

  private void assertRow(ScheduledDelivery scheduled) {
    DeliverySpec spec = scheduled.spec();
    NormalizedEvent event =
        read(scheduled)
            .match(
                NormalizeResult.Normalized::event,
                unreadable -> {
                  throw new AssertionError(spec + " is unreadable: " + unreadable.detail());
                });
    Map<String, Long> contributions = new HashMap<>();
    event
        .credit()
        .contributions()
        .forEach((metric, count) -> contributions.put(metric.column(), count));
    assertThat(event.time().payloadTime().toEpochMilli())
        .as("payload_time of %s", spec)
        .isEqualTo(spec.payloadTimeMillis());
    assertThat(event.credit().personId()).as("person_id of %s", spec).isEqualTo(spec.person());
    if (!spec.person().isEmpty()) {
      assertThat(contributions).as("contributions of %s", spec).isEqualTo(spec.contributions());
    }
    assertThat(event.payload().size()).isEqualTo(spec.payloadBytes());
  }

  private NormalizeResult read(ScheduledDelivery scheduled) {
    DeliverySpec spec = scheduled.spec();
    Request request = scheduled.request();
    // The gateway resolves the time of a custom source's event.
    Delivery delivery =
        new Delivery(spec.org(), spec.source(), name -> Optional.empty(), request.body(), NOW);
    Optional<Instant> eventTime =
        CustomSources.isCustom(spec.source())
            ? ((Identified)
                    Providers.find(spec.source())
                        .orElseThrow()
                        .identify(delivery, ContentType.JSON))
                .eventTime()
            : Optional.empty();
    WebhookRecord record =
        new WebhookRecord(
            EventIdentity.parse(spec.identity()),
            "",
            "",
            spec.eventType(),
            ContentType.ofHeader(request.headers().get("Content-Type")).orElse(ContentType.JSON),
            NOW,
            ContentHash.of(request.body()),
            request.body(),
            eventTime,
            false,
            0);
    return job.normalize(record, 0, 0);
  }
}
