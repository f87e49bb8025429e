package dev.hookline.gateway.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.GatewaySeries;
import dev.hookline.gateway.claim.ClaimOutcome;
import org.junit.jupiter.api.Test;

class GatewayMetricsTest {

  @Test
  void exportsEachSeriesThatTheStatusReadsBeforeTheFirstResponse() {
    GatewayMetrics metrics = new GatewayMetrics();
    metrics.registerStores(() -> false, () -> false);
    metrics.registerRedis(() -> false);
    metrics.recordClaim(new ClaimOutcome.Unavailable());

    assertThat(GatewaySeries.values())
        .allSatisfy(series -> assertThat(series.sumIn(metrics.scrape())).contains(0.0));
  }
}
