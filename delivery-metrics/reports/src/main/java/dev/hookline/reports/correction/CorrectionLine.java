package dev.hookline.reports.correction;

import dev.hookline.facts.catalog.Correction;
import dev.hookline.reports.setup.YamlText;
import java.util.StringJoiner;

/** Writes a correction as an entry of the catalog's list {@code corrections}. */
public final class CorrectionLine {

  private CorrectionLine() {}

  /** Returns text such as <code>{incident: Q1, caused_by: none, why: An outage}</code>. */
  public static String of(Correction correction) {
    StringJoiner line = new StringJoiner(", ", "{", "}");
    String deployment = correction.deployment();
    if (correction.isOfIncident()) {
      line.add("incident: " + YamlText.of(correction.incident()));
      if (!correction.keepsCause()) {
        line.add("caused_by: " + (deployment.isEmpty() ? "none" : YamlText.of(deployment)));
      }
    } else {
      line.add("deployment: " + YamlText.of(deployment));
    }
    if (!correction.service().isEmpty()) {
      line.add("service: " + YamlText.of(correction.service()));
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
    return line.add("why: " + YamlText.of(correction.why())).toString();
  }
}
