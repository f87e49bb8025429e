package dev.hookline.facts.deployment;

import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Filters out Flux reports that have the same revision as the previous report for the same target,
 * because they deploy nothing new.
 */
final class RepeatedRevisions {
  private RepeatedRevisions() {}

  /** Returns the reports without the repeats. The reports must be sorted by time. */
  static List<DeploymentReport> drop(List<DeploymentReport> reports) {
    Map<String, String> revisionByTarget = new HashMap<>();
    List<DeploymentReport> deployments = new ArrayList<>();
    for (DeploymentReport report : reports) {
      if (FluxReportIds.isFromFlux(report)) {
        String revision = report.commit().isEmpty() ? report.deployedVersion() : report.commit();
        String previous = revisionByTarget.put(FluxReportIds.targetOf(report), revision);
        if (revision.equals(previous)) {
          continue;
        }
      }
      deployments.add(report);
    }
    return deployments;
  }
}
