package dev.hookline.metrics.bench;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.WebhookSender;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.traffic.Polling;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Measures end-to-end latency by merging and deploying pull requests through the gateway, and
 * waiting until {@code v_changes} shows them as deployed.
 */
final class DeploymentProbe {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Sql DEPLOYED_CHANGE =
      Sql.of(
              """
              SELECT count() FROM v_changes
              WHERE org = {org:String} AND repo_id = {repository:UInt64} AND number = {number:UInt64}
                AND deployed_at IS NOT NULL""")
          .bind("org", WebhookSender.ORG);

  private final Random random = new Random(1);
  private final List<TrunkRepository> repositories;
  private final WebhookSender sender;
  private final ClickHouseClient analyst;
  private int deployments;

  /** Creates a probe that deploys the repositories in turn. */
  DeploymentProbe(
      List<TrunkRepository> repositories, WebhookSender sender, ClickHouseClient analyst) {
    this.repositories = repositories;
    this.sender = sender;
    this.analyst = analyst;
  }

  /** Deploys {@code count} times, and returns the latency of each deployment in seconds. */
  List<Double> measure(int count) throws InterruptedException {
    int total = deployments + count;
    return measureUntil(() -> deployments == total);
  }

  /** Deploys until {@code isDone}, but at least once, and returns the latencies in seconds. */
  List<Double> measureUntil(BooleanSupplier isDone) throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    do {
      seconds.add(deploy(repositories.get(deployments++ % repositories.size())));
    } while (!isDone.getAsBoolean());
    return seconds;
  }

  /**
   * Merges and deploys one pull request. Returns the seconds from the gateway's 2xx for the
   * deployment until the change is shown as deployed.
   */
  private double deploy(TrunkRepository repository) throws InterruptedException {
    for (Webhook webhook : repository.merge(Instant.now())) {
      sender.send(webhook.eventType(), webhook.deliveryId(), webhook.body());
    }
    // Otherwise each deployment would come at the same point between two checkpoints.
    Thread.sleep(random.nextInt(1_000));
    for (Webhook webhook : repository.deploy(Instant.now())) {
      sender.send(webhook.eventType(), webhook.deliveryId(), webhook.body());
    }
    long accepted = System.nanoTime();
    Sql deployed =
        DEPLOYED_CHANGE
            .bind("repository", repository.id())
            .bind("number", repository.pullRequests());
    Polling.await("the deployed change", TIMEOUT)
        .pollInterval(POLL_INTERVAL)
        .until(() -> analyst.one(deployed, Long.class) > 0);
    return Benchmark.secondsSince(accepted);
  }
}
