package dev.hookline.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.shipping.Shipped;
import dev.hookline.facts.shipping.Way;
import dev.hookline.simulator.organisation.Webhook;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the delivery rules, which see only webhooks, against a simulator that knows what each
 * commit really contains.
 */
class WaysOfShippingTest {

  private static final int SEEDS = 5;

  @ParameterizedTest
  @EnumSource(Way.class)
  void theRulesFindWhatReallyHappened(Way way) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Shipped shipped = way.simulate(seed);
      CaseRows rows =
          new CaseRows(
              CaseRows.compute(
                  TestCatalogs.parse(shipped.catalog()),
                  TestObjects.of(
                      shipped.webhooks().stream().map(WaysOfShippingTest::delivery).toList())));

      assertThat(shipped.changes()).anyMatch(Shipped.Change::counted);
      assertThat(rows.all(ChangeFact.class))
          .map(
              row ->
                  new Shipped.Change(
                      row.sha(), row.title(), row.deployment().deployedAt(), row.counted()))
          .as("changes of %s with seed %d", way, seed)
          .containsExactlyInAnyOrderElementsOf(shipped.changes());
      assertThat(rows.rollouts())
          .map(
              row ->
                  new Shipped.Rollout(
                      requireNonNull(row.status().succeededAt()), row.stability().failed()))
          .as("rollouts of %s with seed %d", way, seed)
          .containsExactlyElementsOf(shipped.rollouts());
    }
  }

  private static Delivery delivery(Webhook webhook) {
    return new Delivery(
        webhook.source(), webhook.eventType(), new String(webhook.body(), UTF_8), webhook.at());
  }
}
