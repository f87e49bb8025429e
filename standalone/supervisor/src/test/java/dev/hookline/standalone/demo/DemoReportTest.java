package dev.hookline.standalone.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that the demo can fail, which no passing demo does. */
class DemoReportTest {

  /** Returns a report in which the audit found as many lost events as the sender did. */
  private static DemoReport report(long lost, boolean inCheckpoint, boolean settled) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("lost", lost);
    json.put("checkpoint_in_progress_at_kill", inCheckpoint);
    json.putObject("audit").put("settled", settled).put("accepted", 100).put("lost", lost);
    return new DemoReport(json, lost == 0 ? List.of() : List.of("lost"));
  }

  @Test
  void aFailedCheckIsReportedWithItsCount() {
    DemoReport wrong = report(3, false, true);

    assertThat(wrong.exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(wrong.verdict())
        .isEqualTo(
            "demo failed: lost is 3, checkpoint_in_progress_at_kill is false, audit.lost is 3");
  }

  /** If the job was down while the audit waited, the missing rows are only late, not lost. */
  @Test
  void beforeTheAuditSettlesOnlyASurplusRowFails() {
    assertThat(report(1, true, false).exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(report(1, true, false).verdict()).startsWith("demo inconclusive");
    DemoReport duplicated = report(1, true, false);
    duplicated.json().withObject("audit").put("duplicates", 1);
    assertThat(duplicated.verdict()).isEqualTo("demo failed: audit.duplicates is 1");
    DemoReport unexpected = report(1, true, false);
    unexpected.json().put("invented", 2);
    assertThat(unexpected.verdict()).isEqualTo("demo failed: invented is 2");
  }

  @Test
  void failsIfTheKillMissedACheckpoint() {
    assertThat(report(0, false, true).exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
  }
}
