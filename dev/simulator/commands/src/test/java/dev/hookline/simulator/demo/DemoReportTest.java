package dev.hookline.simulator.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class DemoReportTest {

  private static final List<String> ONE = List.of("acme:github:1");
  private static final HistoryCheck GOOD = check(List.of(), List.of());
  private static final HistoryCheck LOST = check(ONE, List.of());

  private static HistoryCheck check(List<String> lost, List<String> doubled) {
    return new HistoryCheck(lost, List.of(), doubled, 100, 10);
  }

  private static DemoReport report(
      HistoryCheck check, boolean inCheckpoint, boolean settled, long auditLost) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    check.into(json);
    json.put("checkpoint_in_progress_at_kill", inCheckpoint);
    json.putObject("audit").put("lost", auditLost);
    return new DemoReport(json, check, settled, auditLost == 0, true);
  }

  @Test
  void aPassedDemoIsReported() {
    DemoReport good = report(GOOD, true, true, 0);

    assertThat(good.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(good.verdict()).startsWith("demo passed: ");
  }

  @Test
  void aFailedCheckIsReportedWithItsCount() {
    DemoReport wrong = report(LOST, false, true, 3);

    assertThat(wrong.exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(wrong.verdict())
        .isEqualTo(
            "demo failed: lost is 1, checkpoint_in_progress_at_kill is false, audit.lost is 3");
  }

  /** A job that was down while the audit waited has lost nothing. */
  @Test
  void beforeTheAuditSettlesOnlyASurplusRowFails() {
    assertThat(report(LOST, true, false, 1).exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(report(LOST, true, false, 1).verdict()).startsWith("demo inconclusive");
    assertThat(report(check(ONE, ONE), true, false, 1).exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
  }

  @Test
  void failsIfTheKillMissedACheckpoint() {
    assertThat(report(GOOD, false, true, 0).exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
  }
}
