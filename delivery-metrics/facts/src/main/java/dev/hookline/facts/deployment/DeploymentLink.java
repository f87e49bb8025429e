package dev.hookline.facts.deployment;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The first deployment of a service that contains a change.
 *
 * @param key the {@link Service#keyOf key} of the deployment
 * @param linkMethod "commit" if the deployment certainly contains the change; "time" if that rests
 *     on a guess, even if a later deployment certainly contains the change
 * @param isOld whether an unreported deployment probably brought the change earlier
 */
public record DeploymentLink(
    String service,
    Deployment deployment,
    String key,
    Rollout rollout,
    String linkMethod,
    boolean isOld) {

  /** Returns whether another link of the same service is equal apart from its rollout. */
  public boolean showsAs(@Nullable DeploymentLink other) {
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
