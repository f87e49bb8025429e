package dev.hookline.reports.correction;

import dev.hookline.facts.catalog.Correction;
import dev.hookline.reports.setup.InlineYaml;
import java.util.StringJoiner;

/** Formats a correction as an entry of the catalog's {@code corrections} list. */
public final class CorrectionLine {

  private CorrectionLine() {}

  /** Returns text such as <code>{incident: Q1, caused_by: none, why: An outage}</code>. */
  public static String of(Correction correction) {
    StringJoiner line = new StringJoiner(", ", "{", "}");
    String deployment = correction.deployment();
    if (correction.isOfIncident()) {
      line.add("incident: " + InlineYaml.of(correction.incident()));
      if (!correction.keepsCause()) {
        line.add("caused_by: " + (deployment.isEmpty() ? "none" : InlineYaml.of(deployment)));
      }
    } else {
      line.add("deployment: " + InlineYaml.of(deployment));
    }
    if (!correction.service().isEmpty()) {
      line.add("service: " + InlineYaml.of(correction.service()));
    }
    if (correction.counts() != null) {
      line.add("counts: " + correction.counts());
    }
    if (correction.failed() != null) {
      line.add("failed: " + correction.failed());
    }
    if (correction.openedAt() != null) {
      line.add("opened_at: " + correction.openedAt());
    }
    if (correction.resolvedAt() != null) {
      line.add("resolved_at: " + correction.resolvedAt());
    }
    return line.add("why: " + InlineYaml.of(correction.why())).toString();
  }
}
