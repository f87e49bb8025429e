package dev.hookline.bench.analytics;

import dev.hookline.bench.rows.Events;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.simulator.organisation.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Stream;

/** Generates two years of events of an organisation with 500 people and 200 repositories. */
final class GeneratedHistory {

  static final String ORG = "acme";
  static final Duration SPAN = Duration.ofDays(730);

  /** A fixed end gives the same events in each run. */
  static final Instant END = Instant.parse("2026-03-01T00:00:00Z");

  private static final int PEOPLE = 500;
  private static final int REPOSITORIES = 200;

  /** With 6 jobs in a build, 10 million events have about 150,000 pull requests. */
  private static final int JOBS_PER_BUILD = 6;

  private final Function<Webhook, byte[]> bodies;
  private long offset;
  private long bodyBytes;

  GeneratedHistory(boolean fullBodies) throws IOException {
    this.bodies = fullBodies ? new FullBodies()::of : Webhook::body;
  }

  Stream<NormalizedEvent> events(long approximateCount) {
    return new OrganisationHistory(1, END)
        .span(SPAN)
        .size(PEOPLE, REPOSITORIES)
        .events(approximateCount, JOBS_PER_BUILD)
        .webhooks()
        .map(this::normalize);
  }

  /** Returns the size of all bodies that were generated so far. */
  long bodyBytes() {
    return bodyBytes;
  }

  private NormalizedEvent normalize(Webhook webhook) {
    byte[] body = bodies.apply(webhook);
    bodyBytes += body.length;
    EventIdentity identity = new EventIdentity(ORG, webhook.source(), webhook.deliveryId());
    return Events.normalize(
        identity, webhook.eventType(), body, webhook.at().plusSeconds(1), offset++);
  }
}
