package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.audit.AuditReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Formats an audit report as text. */
public final class AuditText {

  private static final Set<String> RECOVERABLE =
      Set.of("lost", "aggregate_difference", "physical_duplicates", "view_difference");

  /** An audit that has not settled has not compared the facts. */
  private static final Set<String> OF_FACTS = Set.of("fact_difference", "unverified_scopes");

  private AuditText() {}

  /** Returns a line for each count, then the examples, then the verdict. */
  public static List<String> of(AuditReport report) {
    List<String> lines = new ArrayList<>();
    List<String> failed = report.failedFields();
    for (Map.Entry<String, JsonNode> field : report.toJson().properties()) {
      if (field.getValue().isNumber() || field.getValue().isBoolean()) {
        boolean isChecked = report.settled() || !OF_FACTS.contains(field.getKey());
        lines.add(
            String.format(
                "  %-20s %10s%s",
                field.getKey(),
                isChecked ? field.getValue().asText() : "unchecked",
                failed.contains(field.getKey()) ? "  <- must be 0" : ""));
      }
    }
    for (AuditReport.Example example : report.examples()) {
      lines.add("  " + example.field() + ": " + example.detail());
    }
    if (report.facts().unverifiedScopes() > 0) {
      lines.add("  unverified_scopes: their facts were not checked, because they kept changing");
    }
    if (!report.settled()) {
      lines.add(
          "  to finish the proof, see 'hookline status', and run 'hookline audit' with a longer --wait");
    }
    if (failed.stream().anyMatch(RECOVERABLE::contains)) {
      String condition = report.settled() ? "to correct it" : "if these counts are final";
      lines.add("  " + condition + ", run 'hookline recover'");
    }
    lines.add(verdict(report, failed));
    return lines;
  }

  private static String verdict(AuditReport report, List<String> failed) {
    return switch (report.verdict()) {
      case PASSED ->
          "audit passed: every accepted event"
              + report.since().map(time -> " since " + time).orElse("")
              + " is counted exactly once";
      case NOTHING_COMPARED -> "audit inconclusive: there was nothing to compare";
      case FAILED ->
          "audit failed: "
              + (report.settled() ? "" : "not settled")
              + (report.settled() || failed.isEmpty() ? "" : ", ")
              + String.join(", ", failed);
    };
  }
}
