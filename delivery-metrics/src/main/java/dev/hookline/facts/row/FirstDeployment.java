package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The columns of the first successful production deployment that contains a change. They are null
 * until the change is deployed.
 *
 * @param linkMethod how the deployment was found: "commit" if the commit graph proves the link, or
 *     "time" if the link depends on a guess
 */
public record FirstDeployment(
    @Nullable String service,
    @Nullable Instant deployedAt,
    @Nullable String deploymentId,
    @Nullable String linkMethod) {

  /** The columns of a change that is not deployed. */
  public static final FirstDeployment NONE = new FirstDeployment(null, null, null, null);
}
