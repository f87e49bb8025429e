package dev.hookline.bench.analytics;

import dev.hookline.bench.rows.Events;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.simulator.organisation.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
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

  private long offset;

  Stream<NormalizedEvent> events(long approximateCount) {
    return new OrganisationHistory(1, END)
        .span(SPAN)
        .size(PEOPLE, REPOSITORIES)
        .events(approximateCount, JOBS_PER_BUILD)
        .webhooks()
        .map(this::normalize);
  }

  private NormalizedEvent normalize(Webhook webhook) {
    EventIdentity identity = new EventIdentity(ORG, webhook.source(), webhook.deliveryId());
    return Events.normalize(
        identity, webhook.eventType(), webhook.body(), webhook.at().plusSeconds(1), offset++);
  }
}
