package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Correction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Matches the catalog's corrections to deployments, and applies their {@code counts} setting. A
 * correction is ignored unless it matches exactly one deployment. If two corrections match the same
 * deployment, the first wins.
 */
public final class CorrectedDeployments {

  /** Identifies the deployment that a correction refers to. */
  public record Target(Service service, String source, String id) {
    public static Target of(Service service, Deployment deployment) {
      return new Target(service, deployment.source(), deployment.id());
    }
  }

  private final Map<Correction, Target> targets = new HashMap<>();
  private final Map<Target, Correction> byTarget = new HashMap<>();

  private CorrectedDeployments() {}

  /**
   * Applies the catalog's corrections to the services' deployments in place. Call it before
   * building each {@link RolloutHistory}.
   */
  public static CorrectedDeployments apply(List<Correction> corrections, List<Service> services) {
    CorrectedDeployments corrected = new CorrectedDeployments();
    if (!corrections.isEmpty()) {
      corrected.findTargets(corrections, services);
      for (Service service : services) {
        service.deployments().replaceAll(deployment -> corrected.applyCounts(service, deployment));
      }
    }
    return corrected;
  }

  /** Returns the deployment that a correction refers to; null if it matches none or several. */
  public @Nullable Target targetOf(Correction correction) {
    return targets.get(correction);
  }

  /** Returns the catalog's correction for a deployment, or null. */
  public @Nullable Correction of(Service service, Deployment deployment) {
    return byTarget.get(Target.of(service, deployment));
  }

  /** Returns whether a correction sets {@code counts: true} for a deployment. */
  boolean isCounted(Service service, Deployment deployment) {
    Correction correction = of(service, deployment);
    return correction != null && Boolean.TRUE.equals(correction.counts());
  }

  private void findTargets(List<Correction> corrections, List<Service> services) {
    Map<String, List<Target>> byName = new HashMap<>();
    corrections.forEach(correction -> byName.put(correction.deployment(), new ArrayList<>()));
    for (Service service : services) {
      for (Deployment deployment : service.deployments()) {
        for (String name : Correction.namesOfDeployment(deployment.source(), deployment.id())) {
          if (byName.containsKey(name)) {
            byName.get(name).add(Target.of(service, deployment));
          }
        }
      }
    }
    for (Correction correction : corrections) {
      List<Target> matches =
          byName.get(correction.deployment()).stream()
              .filter(target -> correction.allowsService(target.service().name()))
              .toList();
      if (matches.size() == 1) {
        targets.put(correction, matches.get(0));
        if (!correction.isOfIncident()) {
          byTarget.putIfAbsent(matches.get(0), correction);
        }
      }
    }
  }

  private Deployment applyCounts(Service service, Deployment deployment) {
    Correction correction = of(service, deployment);
    if (correction == null || correction.counts() == null) {
      return deployment;
    }
    String whyNot = correction.counts() ? null : correction.whyNot();
    return deployment.withProduction(
        new ProductionStatus(deployment.production().decidedBy(), whyNot));
  }
}
