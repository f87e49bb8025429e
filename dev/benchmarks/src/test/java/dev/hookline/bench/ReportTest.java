package dev.hookline.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReportTest {
  @Test
  void oneMissedGoalFailsTheReportAndIsNamed() {
    Report report = new Report();
    report.add("baseline", 1);
    report.atLeast("rate", 12_000, 12_000);
    report.atMost("size", 99, 100);
    assertThat(report.met()).isTrue();

    report.atLeast("ratio", 0.49, 0.5);
    assertThat(report.met()).isFalse();
    assertThat(report.text().get(3)).endsWith("0.49  (goal: at least 0.50: MISSED)");
  }
}
