package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.DecidedBy;
import org.jspecify.annotations.Nullable;

/**
 * Whether a deployment is a production deployment.
 *
 * @param decidedBy what classified the deployment's environment
 * @param whyNot why the deployment is not production, as in {@code v_deployments.why_not}; null for
 *     production
 */
public record ProductionStatus(DecidedBy decidedBy, @Nullable String whyNot) {

  static ProductionStatus of(boolean isProduction, DecidedBy decidedBy) {
    if (decidedBy == DecidedBy.NOBODY) {
      return new ProductionStatus(decidedBy, "unclassified environment");
    }
    return new ProductionStatus(decidedBy, isProduction ? null : "not production");
  }

  public boolean isProduction() {
    return whyNot == null;
  }

  /**
   * Returns a non-production status with the given reason if {@code isExcluded} is true. A status
   * that is already non-production keeps its original reason.
   */
  ProductionStatus unless(boolean isExcluded, String reason) {
    return isExcluded && isProduction() ? new ProductionStatus(decidedBy, reason) : this;
  }
}
