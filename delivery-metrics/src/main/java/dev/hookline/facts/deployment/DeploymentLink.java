package dev.hookline.facts.deployment;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Links a change to the first deployment of a service that contains it.
 *
 * @param key the {@link Service#keyOf key} of the deployment
 * @param linkMethod {@code commit} if this deployment certainly contains the change, or {@code
 *     time} if that is a guess
 * @param isOld whether the change was merged so long before the first known rollout that an
 *     unreported deployment probably shipped it
 */
public record DeploymentLink(
    String service,
    Deployment deployment,
    String key,
    Rollout rollout,
    String linkMethod,
    boolean isOld) {

  /**
   * Returns whether another link has the same deployment, link method and {@code isOld} flag. Both
   * links must belong to the same service.
   */
  public boolean equalsIgnoringRollout(@Nullable DeploymentLink other) {
    return other != null
        && deployment.equals(other.deployment)
        && linkMethod.equals(other.linkMethod)
        && isOld == other.isOld;
  }

  /** Returns when the deployment succeeded. */
  public Instant at() {
    return deployment.liveAt();
  }
}
