package dev.hookline.chaos.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.gateway.Outcome;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * GitHub's pings, which count for no person: the table of events and its views are all that they
 * change. Also their history, for a trial that starts behind the gateway.
 */
final class Pings {

  private static final String ORG = "acme";
  private static final WebhookNormalizer NORMALISER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  private final Random random;
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final List<Intent> intents = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();

  Pings(Random random) {
    this.random = random;
  }

  /** A new delivery. */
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

  /** The event that the job makes of a record. */
  static NormalizedEvent event(WebhookRecord record, long offset) {
    return NORMALISER
        .normalize(record, 0, offset)
        .match(
            normalized -> normalized.event(),
            unreadable -> {
              throw new IllegalStateException("a ping that is unreadable: " + unreadable);
            });
  }

  /** New events as the job reads them from the log. Each was sent once and answered 202. */
  List<NormalizedEvent> events(int count) {
    List<NormalizedEvent> events = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      OutgoingDelivery delivery = next(ORG, random);
      intents.add(Intent.of(delivery, Intent.Fate.ROW));
      attempts.add(
          new Attempt(
              delivery.identity().toString(),
              1,
              1,
              start.toEpochMilli(),
              start.toEpochMilli() + 1,
              Outcome.OK,
              202,
              ""));
      WebhookRecord record =
          new WebhookRecord(
              delivery.identity(),
              delivery.hookId(),
              delivery.deliveryId(),
              delivery.eventType(),
              ContentType.JSON,
              start,
              ContentHash.of(delivery.body()),
              delivery.body());
      events.add(event(record, i));
    }
    return events;
  }

  /** The history of all {@link #events} so far. */
  History history() {
    return History.of(intents, attempts);
  }
}
