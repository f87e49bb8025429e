package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.audit.AuditReport;
import dev.hookline.status.StoredLosses;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Prints an audit report as text: one line for each count, then the examples, then the verdict. */
final class AuditPrinter {

  private static final Set<String> RECOVERABLE =
      Set.of("lost", "aggregate_difference", "physical_duplicates", "view_difference");

  private final Consumer<String> out;
  private final Set<String> printedFields = new HashSet<>();
  private int printedExamples;

  AuditPrinter(Consumer<String> out) {
    this.out = out;
  }

  /**
   * Prints the interim result of comparing Kafka's events with ClickHouse, while the audit of the
   * delivery metrics is still to come.
   */
  void printEvents(AuditReport events) {
    printDetails(events);
    out.accept(verdict("event audit", events));
  }

  /** Prints the final report, except for the lines that {@link #printEvents} has printed. */
  void print(AuditReport report, StoredLosses losses) {
    printDetails(report);
    report
        .application()
        .filter(result -> result.unverified().value() > 0)
        .ifPresent(
            result ->
                out.accept(
                    "  %s: their %s were not checked, because they kept changing"
                        .formatted(result.unverified().field(), result.subject())));
    if (!report.settled()) {
      out.accept(
          "  to finish the proof, see 'hookline status', and run 'hookline audit' with a longer --wait");
    }
    if (report.failedFields().contains("duplicates")) {
      out.accept(
          "  'hookline recover' keeps rows that differ in time or type; see docs/reference/limits.md#counting-each-event-once");
    }
    // If stored rows have been lost, the command prints different advice, because that repair may
    // need a backup.
    if (!losses.isOpen() && report.failedFields().stream().anyMatch(RECOVERABLE::contains)) {
      String condition = report.settled() ? "to correct it" : "if these counts are final";
      out.accept("  " + condition + ", run 'hookline recover'");
    }
    out.accept(
        losses.isOpen() && report.verdict() != AuditReport.Verdict.FAILED
            ? "audit failed: a part was detached"
            : verdict("audit", report));
  }

  private void printDetails(AuditReport report) {
    // If the job or the worker did not catch up in time, the application's check has no result.
    Set<String> unchecked =
        report
            .application()
            .filter(result -> !report.settled())
            .map(result -> Set.of(result.differing().field(), result.unverified().field()))
            .orElse(Set.of());
    for (Map.Entry<String, JsonNode> field : report.toJson().properties()) {
      boolean isCount = field.getValue().isNumber() || field.getValue().isBoolean();
      if (isCount && printedFields.add(field.getKey())) {
        out.accept(
            String.format(
                "  %-20s %10s%s",
                field.getKey(),
                unchecked.contains(field.getKey()) ? "unchecked" : field.getValue().asText(),
                report.failedFields().contains(field.getKey()) ? "  <- must be 0" : ""));
      }
    }
    report.examples().stream()
        .skip(printedExamples)
        .forEach(example -> out.accept("  " + example.field() + ": " + example.detail()));
    printedExamples = report.examples().size();
  }

  private static String verdict(String audit, AuditReport report) {
    List<String> failed = report.failedFields();
    return switch (report.verdict()) {
      case PASSED ->
          audit
              + " passed: every accepted event"
              + report.since().map(time -> " since " + time).orElse("")
              + " is counted exactly once";
      case NOTHING_COMPARED -> audit + " inconclusive: there was nothing to compare";
      case FAILED ->
          audit
              + " failed: "
              + (report.settled() ? "" : "not settled")
              + (report.settled() || failed.isEmpty() ? "" : ", ")
              + String.join(", ", failed);
    };
  }
}
