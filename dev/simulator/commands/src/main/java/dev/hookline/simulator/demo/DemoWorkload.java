package dev.hookline.simulator.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.simulator.organisation.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.simulator.traffic.DeliverySpec;
import dev.hookline.simulator.traffic.DeliverySpec.Expectation;
import dev.hookline.simulator.traffic.InvalidRequest;
import dev.hookline.simulator.traffic.ScheduledDelivery;
import dev.hookline.simulator.traffic.ScheduledDelivery.Repeat;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Generates four weeks of a simulated organisation's deliveries in time order. Half are from the
 * last three days. The organisation grows with the number of deliveries.
 */
final class DemoWorkload implements Supplier<ScheduledDelivery> {

  /** Each team has one repository. */
  private static final int DELIVERIES_PER_TEAM = 1000;

  private static final int PEOPLE_PER_TEAM = 4;
  private static final Duration SPAN = Duration.ofDays(28);

  /** A little less than half, because a history has some more deliveries than are sent. */
  private static final double RECENT_SHARE = 0.46;

  private static final int FORM_EVERY = 10;
  private static final int REPEAT_EVERY = 20;
  private static final String HOOK = "424242";
  private static final String JSON = "application/json";

  private final String org;
  private final Map<String, String> secrets;
  private final Iterator<Webhook> webhooks;
  private int count;

  /** Creates a workload that ends at {@code end}. The secrets are keyed by source. */
  DemoWorkload(String org, int events, long seed, Instant end, Map<String, String> secrets) {
    this.org = org;
    this.secrets = secrets;
    int teams = 1 + events / DELIVERIES_PER_TEAM;
    OrganisationHistory history =
        new OrganisationHistory(seed, end)
            .span(SPAN)
            .size(PEOPLE_PER_TEAM * teams, teams)
            .recentShare(RECENT_SHARE)
            .workflowsSince(end.minus(OrganisationHistory.RECENT));
    long wanted = events;
    long surplus;
    do {
      wanted += wanted / 10 + 1;
      history.events(wanted, 1);
      surplus = history.webhooks().count() - events;
    } while (surplus < 0);
    this.webhooks = history.webhooks().skip(surplus).iterator();
  }

  /** The next delivery. Every twentieth is sent twice. Not thread-safe. */
  @Override
  public ScheduledDelivery get() {
    OutgoingDelivery delivery = next();
    Repeat repeat =
        switch (count % (2 * REPEAT_EVERY)) {
          case 0 -> Repeat.AT_ONCE;
          case REPEAT_EVERY -> Repeat.AFTER_RESPONSE;
          default -> Repeat.NEVER;
        };
    return ScheduledDelivery.now(
        DeliverySpec.of(delivery, Expectation.ROW),
        delivery.request(secrets.get(delivery.source())),
        repeat);
  }

  /** A ping that the gateway must reject. */
  ScheduledDelivery invalid(InvalidRequest invalid) {
    OutgoingDelivery ping =
        new OutgoingDelivery(
            GitHubProvider.NAME,
            invalid == InvalidRequest.UNKNOWN_ORGANISATION ? InvalidRequest.NOBODY : org,
            "ping",
            UUID.randomUUID().toString(),
            HOOK,
            JSON,
            "{\"zen\": \"Keep it logically awesome.\"}".getBytes(UTF_8));
    String secret = secrets.get(GitHubProvider.NAME);
    return ScheduledDelivery.now(
        DeliverySpec.of(ping, Expectation.REFUSED),
        invalid.in(ping.request(secret), secret),
        Repeat.NEVER);
  }

  /** As GitHub does it for some hooks, some bodies are sent as a form. */
  OutgoingDelivery next() {
    count++;
    Webhook webhook = webhooks.next();
    boolean github = webhook.source().equals(GitHubProvider.NAME);
    boolean form = github && count % FORM_EVERY == 0;
    return new OutgoingDelivery(
        webhook.source(),
        org,
        webhook.eventType(),
        webhook.deliveryId(),
        github ? HOOK : "",
        form ? "application/x-www-form-urlencoded" : JSON,
        form
            ? ("payload=" + URLEncoder.encode(new String(webhook.body(), UTF_8), UTF_8))
                .getBytes(UTF_8)
            : webhook.body());
  }
}
