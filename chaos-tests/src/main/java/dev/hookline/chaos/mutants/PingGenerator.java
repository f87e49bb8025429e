package dev.hookline.chaos.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.send.EventFactory;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * Generates GitHub ping events, and records them in a {@code SenderHistory} for the checkers. Pings
 * do not count towards anybody's hourly activity.
 */
final class PingGenerator {

  private static final String ORG = "acme";

  private final Random random;
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final List<DeliverySpec> specs = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();

  PingGenerator(Random random) {
    this.random = random;
  }

  static OutgoingDelivery next(String org, Random random) {
    String id = new UUID(random.nextLong(), random.nextLong()).toString();
    String body = "{\"zen\": \"%s\"}".formatted("Half measures. ".repeat(random.nextInt(9)));
    return new OutgoingDelivery(
        GitHubProvider.NAME,
        org,
        "ping",
        id,
        "4711",
        ContentType.JSON.wireName(),
        body.getBytes(UTF_8));
  }

  /** Normalizes and encodes a record as the job does. */
  static EncodedEvent event(WebhookRecord record, long offset) {
    NormalizedEvent event = EventFactory.normalize(record, offset).orElseThrow();
    return new EventEncoder(/* hourlyActivity= */ true).encode(event);
  }

  /** Generates events, and records each as sent once and accepted. */
  List<EncodedEvent> events(int count) {
    return events(count, start);
  }

  /** Like {@link #events(int)}, with the time at which the events were sent. */
  List<EncodedEvent> events(int count, Instant sentAt) {
    List<EncodedEvent> events = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      OutgoingDelivery delivery = next(ORG, random);
      specs.add(DeliverySpec.of(delivery, DeliverySpec.Expectation.ROW));
      attempts.add(
          new Attempt(
              delivery.identity().toString(),
              1,
              1,
              sentAt.toEpochMilli(),
              sentAt.toEpochMilli() + 1,
              AttemptOutcome.OK,
              202,
              ""));
      WebhookRecord record =
          EventFactory.record(delivery.identity(), delivery.eventType(), delivery.body(), sentAt);
      events.add(event(record, i));
    }
    return events;
  }

  SenderHistory history() {
    return SenderHistory.of(specs, attempts);
  }
}
