package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The columns of the first successful production deployment that contains a change. They are null
 * until the change is deployed.
 *
 * @param linkMethod how the deployment was found: commit, or time if a guess led to it
 */
public record FirstDeployment(
    @Nullable String service,
    @Nullable Instant deployedAt,
    @Nullable String deploymentId,
    @Nullable String linkMethod) {

  /** The columns of a change that is not deployed. */
  public static final FirstDeployment NONE = new FirstDeployment(null, null, null, null);
}
