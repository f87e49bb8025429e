package dev.hookline.bench.analytics;

import dev.hookline.bench.BenchDatabase;
import dev.hookline.bench.BenchException;
import dev.hookline.bench.Benchmark;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;

/** Merges and deploys pull requests through the gateway, and waits for them in v_changes. */
final class DeploymentProbe {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Random random = new Random(1);
  private final TrunkRepository repository;
  private final WebhookClient gateway;
  private final String secret;
  private final ClickHouseClient analyst;

  DeploymentProbe(
      TrunkRepository repository, WebhookClient gateway, String secret, ClickHouseClient analyst) {
    this.repository = repository;
    this.gateway = gateway;
    this.secret = secret;
    this.analyst = analyst;
  }

  /** Returns the seconds from the 2xx of a deployment until its change is shown as deployed. */
  double measure() throws InterruptedException {
    for (Webhook webhook : repository.merge(Instant.now())) {
      send(webhook);
    }
    // Otherwise each deployment would come at the same point between two checkpoints.
    Thread.sleep(random.nextInt(1_000));
    for (Webhook webhook : repository.deploy(Instant.now())) {
      send(webhook);
    }
    long accepted = System.nanoTime();
    String sql =
        "SELECT count() FROM v_changes WHERE org = '%s' AND repo_id = %d AND number = %d AND deployed_at IS NOT NULL"
            .formatted(GeneratedHistory.ORG, repository.id(), repository.pullRequests());
    Benchmark.poll("the deployed change", POLL_INTERVAL, TIMEOUT)
        .until(() -> BenchDatabase.queryLong(analyst, sql) > 0);
    return (System.nanoTime() - accepted) / 1e9;
  }

  private void send(Webhook webhook) throws InterruptedException {
    OutgoingDelivery delivery =
        new OutgoingDelivery(
            webhook.source(),
            GeneratedHistory.ORG,
            webhook.eventType(),
            webhook.deliveryId(),
            "1",
            "application/json",
            webhook.body());
    DeliveryResponse response = gateway.send(delivery.request(secret)).join();
    if (response.status() != 202) {
      throw new BenchException("the gateway did not accept an event: " + response);
    }
  }
}
