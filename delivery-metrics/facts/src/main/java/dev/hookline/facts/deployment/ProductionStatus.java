package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.DecidedBy;
import org.jspecify.annotations.Nullable;

/**
 * Whether a deployment is a production deployment.
 *
 * @param decidedBy who decided what its environment is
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

  /** Returns whether it is production. */
  public boolean isProduction() {
    return whyNot == null;
  }

  /** Excludes a deployment although its environment is production. An earlier reason stays. */
  ProductionStatus unless(boolean isExcluded, String reason) {
    return isExcluded && isProduction() ? new ProductionStatus(decidedBy, reason) : this;
  }
}
