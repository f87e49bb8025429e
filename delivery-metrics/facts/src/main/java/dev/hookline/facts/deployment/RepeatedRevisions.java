package dev.hookline.facts.deployment;

import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Reconciliations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A report of Flux is no deployment if the previous report of its target has the same revision. */
final class RepeatedRevisions {
  private RepeatedRevisions() {}

  /** Returns the reports without the repeats. The reports must be sorted by time. */
  static List<DeploymentReport> drop(List<DeploymentReport> reports) {
    Map<String, String> revisionByTarget = new HashMap<>();
    List<DeploymentReport> deployments = new ArrayList<>();
    for (DeploymentReport report : reports) {
      if (Reconciliations.includes(report)) {
        String revision = report.commit().isEmpty() ? report.deployedVersion() : report.commit();
        String previous = revisionByTarget.put(Reconciliations.targetOf(report), revision);
        if (revision.equals(previous)) {
          continue;
        }
      }
      deployments.add(report);
    }
    return deployments;
  }
}
