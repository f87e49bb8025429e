package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.tables.TableComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditReportTest {

  private static final EventFindings CLEAN = new EventFindings(3, 1, 1, 2, 0, 0, 0, 0, 0, 0);
  private static final EventFindings DUPLICATES = new EventFindings(3, 1, 1, 2, 0, 0, 0, 0, 4, 0);
  private static final AuditReport.Aggregates NO_VIEW = new AuditReport.Aggregates(0, 0, 0);

  @Test
  void theJsonHasExactlyTheDocumentedFieldsInTheirOrder() {
    List<String> names = new ArrayList<>();
    report(true, CLEAN, 0).toJson().fieldNames().forEachRemaining(names::add);
    assertThat(names)
        .containsExactly(
            "settled",
            "from_offsets",
            "to_offsets",
            "accepted",
            "rejected",
            "late",
            "rows",
            "lost",
            "invented",
            "duplicates",
            "payload_mismatch",
            "physical_duplicates",
            "expired",
            "aggregate_cells",
            "unverified_cells",
            "aggregate_difference",
            "view_cells",
            "view_difference",
            "table_rows",
            "table_difference",
            "object_rows",
            "object_difference",
            "unverified_objects",
            "examples");
  }

  @Test
  void offsetsAreByPartitionAndExamplesNameTheirField() {
    assertThat(report(false, CLEAN, 0).toJson().toString())
        .contains("\"from_offsets\":{\"0\":1,\"1\":0}")
        .contains("\"to_offsets\":{\"0\":9,\"1\":0}")
        .contains("\"examples\":[{\"field\":\"lost\",\"detail\":\"x\"}]");
  }

  @Test
  void passesWhenSettledAndNothingDiffers() {
    assertThat(report(true, CLEAN, 0).passed()).isTrue();
    assertThat(report(false, CLEAN, 0).passed()).isFalse();
  }

  @Test
  void anAuditThatComparedNothingDoesNotPass() {
    AuditReport empty = report(true, new EventFindings(0, 0, 0, 0, 0, 0, 0, 0, 0, 0), 0);
    assertThat(empty.verdict()).isEqualTo(AuditReport.Verdict.NOTHING_COMPARED);
    assertThat(empty.passed()).isFalse();
    assertThat(report(true, new EventFindings(0, 0, 0, 1, 0, 1, 0, 0, 0, 0), 0).verdict())
        .isEqualTo(AuditReport.Verdict.FAILED);
  }

  @Test
  void eachCountThatMustBeZeroFailsTheAudit() {
    assertThat(failedFields(new EventFindings(3, 0, 0, 2, 1, 0, 0, 0, 0, 0), 0))
        .containsExactly("lost");
    assertThat(failedFields(new EventFindings(3, 0, 0, 2, 0, 1, 0, 0, 0, 0), 0))
        .containsExactly("invented");
    assertThat(failedFields(new EventFindings(3, 0, 0, 2, 0, 0, 1, 0, 0, 0), 0))
        .containsExactly("duplicates");
    assertThat(failedFields(new EventFindings(3, 0, 0, 2, 0, 0, 0, 1, 0, 0), 0))
        .containsExactly("payload_mismatch");
    assertThat(failedFields(DUPLICATES, 0)).containsExactly("physical_duplicates");
    assertThat(failedFields(new EventFindings(3, 0, 0, 2, 0, 0, 0, 0, 0, 1), 0))
        .containsExactly("expired");
    assertThat(failedFields(CLEAN, 1)).containsExactly("aggregate_difference");
    assertThat(report(true, CLEAN, 0, new AuditReport.Aggregates(5, 0, 1)).failedFields())
        .containsExactly("view_difference");
  }

  @Test
  void aDifferingObjectFails() {
    assertThat(report(true, CLEAN, 0, NO_VIEW, 1).failedFields())
        .containsExactly("object_difference");
  }

  private static List<String> failedFields(EventFindings findings, long differing) {
    AuditReport report = report(true, findings, differing);
    assertThat(report.passed()).isFalse();
    return report.failedFields();
  }

  private static AuditReport report(boolean settled, EventFindings findings, long differing) {
    return report(settled, findings, differing, NO_VIEW);
  }

  private static AuditReport report(
      boolean settled, EventFindings findings, long differing, AuditReport.Aggregates views) {
    return report(settled, findings, differing, views, 0);
  }

  private static AuditReport report(
      boolean settled,
      EventFindings findings,
      long differing,
      AuditReport.Aggregates views,
      long differingObjects) {
    return new AuditReport(
        settled,
        Optional.empty(),
        new OffsetRanges(Map.of(1, new OffsetRanges.Range(0, 0), 0, new OffsetRanges.Range(1, 9))),
        AuditReport.Coverage.NONE,
        findings,
        new AuditReport.Aggregates(8, 0, differing),
        views,
        new AuditReport.Objects(7, differingObjects, 2),
        TableComparison.NONE,
        Optional.empty(),
        List.of(new AuditReport.Example("lost", "x")));
  }
}
