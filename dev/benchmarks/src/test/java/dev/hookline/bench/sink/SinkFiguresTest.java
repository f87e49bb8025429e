package dev.hookline.bench.sink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.bench.Report;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SinkFiguresTest {

  @Test
  void judgesExactlyOnceByTheSlowerOfItsIntervals() {
    Report report =
        report(
            Map.of(
                Variant.CLIENT,
                rounds(1000),
                Variant.EXACTLY_ONCE_1S,
                rounds(690),
                Variant.EXACTLY_ONCE_5S,
                rounds(900),
                Variant.AT_LEAST_ONCE,
                rounds(750),
                Variant.JDBC,
                rounds(230)));

    assertThat(goals(report))
        .containsExactly(
            new Report.Figure("exactly_once / client", 0.69, "at least 0.70", false),
            new Report.Figure("at_least_once / client", 0.75, "at least 0.75", true),
            new Report.Figure("exactly_once / jdbc", 3, "at least 3.00", true));
  }

  @Test
  void leavesOutARatioWithAnUnmeasuredSide() {
    Report report =
        report(Map.of(Variant.CLIENT, rounds(1000), Variant.AT_LEAST_ONCE, rounds(800)));

    assertThat(goals(report))
        .extracting(Report.Figure::name)
        .containsExactly("at_least_once / client");
  }

  @Test
  void takesTheMedianOverAllRounds() {
    Report report = report(Map.of(Variant.CLIENT, rounds(100, 5000, 300)));

    assertThat(report.figures().get(0).value()).isEqualTo(300);
  }

  private static Report report(Map<Variant, List<VariantResult>> results) {
    Report report = new Report();
    SinkFigures.addTo(report, results);
    return report;
  }

  private static List<Report.Figure> goals(Report report) {
    return report.figures().stream().filter(figure -> figure.goal() != null).toList();
  }

  private static List<VariantResult> rounds(double... rates) {
    return Arrays.stream(rates)
        .mapToObj(rate -> new VariantResult(List.of(rate), 10, 10, List.of(), 1, 1, 1))
        .toList();
  }
}
