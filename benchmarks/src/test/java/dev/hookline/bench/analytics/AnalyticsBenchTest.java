package dev.hookline.bench.analytics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.Panels;
import dev.hookline.schema.RefreshableViews;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The harness itself, with few events: nothing is measured here. */
class AnalyticsBenchTest {

  @Test
  void measuresEachViewAndEachPanel(@TempDir Path folder) throws Exception {
    AnalyticsReport report =
        new AnalyticsBench(new Workload(2000, true, 8_000_000, 1, 1), folder, false, line -> {})
            .run();

    assertThat(report.inserts().events()).isBetween(1500L, 3000L);
    assertThat(report.inserts().bodyBytes() / report.inserts().events()).isGreaterThan(5000);
    assertThat(report.pullRequests()).isPositive();
    assertThat(report.refreshMs()).containsOnlyKeys(RefreshableViews.names());
    assertThat(report.panelMs()).containsOnlyKeys(Panels.all().keySet());
  }
}
