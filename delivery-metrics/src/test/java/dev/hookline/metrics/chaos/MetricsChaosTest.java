package dev.hookline.metrics.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.run.ChaosReport;
import dev.hookline.chaos.run.FaultKinds;
import dev.hookline.testsupport.docs.Checkout;
import org.junit.jupiter.api.Test;

/**
 * Tests what the application adds to the chaos suite. {@link MetricsFaultsIT} injects the fault and
 * runs the check.
 */
class MetricsChaosTest {

  @Test
  void theFaultKeepsItsPlaceSoThatSeedsKeepTheirSchedules() {
    assertThat(FaultKinds.DEFAULTS)
        .map(FaultKind::label)
        .containsSequence("job-down", "kill-in-facts", "zombie-taskmanager");
  }

  @Test
  void theReportCountsTheFacts() {
    ChaosReport report = new ChaosReport(1, Checkout.root());

    assertThat(report.json()).contains("\"fact_difference\" : 0").doesNotContain("violations");
  }
}
