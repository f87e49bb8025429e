package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.audit.AuditReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An audit's report for a person. */
public final class AuditText {

  /** The fields that a replay makes wrong. Other faults can make them wrong too. */
  private static final Set<String> LEFT_BY_A_REPLAY =
      Set.of("physical_duplicates", "view_difference");

  private AuditText() {}

  /**
   * Writes the report.
   *
   * @param report what the audit found
   * @return every number by its name, the examples, and the verdict last
   */
  public static List<String> of(AuditReport report) {
    List<String> lines = new ArrayList<>();
    List<String> wrong = report.failedFields();
    for (Map.Entry<String, JsonNode> field : report.toJson().properties()) {
      if (field.getValue().isNumber() || field.getValue().isBoolean()) {
        lines.add(
            String.format(
                "  %-20s %10s%s",
                field.getKey(),
                field.getValue().asText(),
                wrong.contains(field.getKey()) ? "  <- must be 0" : ""));
      }
    }
    for (AuditReport.Example example : report.examples()) {
      lines.add("  " + example.field() + ": " + example.detail());
    }
    if (!wrong.isEmpty() && LEFT_BY_A_REPLAY.containsAll(wrong)) {
      lines.add(
          "  the events that readers see are exact; after a start without state or from an older"
              + " savepoint use --after-replay");
    }
    lines.add(verdict(report, wrong));
    return lines;
  }

  private static String verdict(AuditReport report, List<String> wrong) {
    return switch (report.verdict()) {
      case PASSED ->
          "audit passed: every accepted event"
              + report.since().map(time -> " since " + time).orElse("")
              + " is counted exactly once"
              + (report.hasReplayDuplicates()
                  ? "; what a replay has left behind is shown above"
                  : "");
      case NOTHING_COMPARED -> "audit: there was nothing to compare, which proves nothing";
      case FAILED ->
          "audit failed: "
              + (report.settled() ? "" : "not settled")
              + (report.settled() || wrong.isEmpty() ? "" : ", ")
              + String.join(", ", wrong);
    };
  }
}
