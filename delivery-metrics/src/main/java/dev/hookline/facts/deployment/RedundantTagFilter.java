package dev.hookline.facts.deployment;

import java.util.HashMap;
import java.util.HashSet;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps an extra tag on a previously released commit from counting as a deployment, unless its
 * version is higher than the live version.
 *
 * <p>For example, a project tags v3.11.0, then v3.11.1, and then adds v0.311.0 to the commit of
 * v3.11.0 as the version of its library. The last tag is not a deployment, because nobody went back
 * to that commit. Adding v3.11.2 to that commit would be a rollback.
 */
public final class RedundantTagFilter {
  private final Set<String> releasedCommits = new HashSet<>();
  private String liveCommit = "";
  private Optional<VersionTag> liveVersion = Optional.empty();

  private RedundantTagFilter() {}

  /**
   * Marks a service's tag deployments as not production if they only give another name to an
   * already released commit. The catalog's corrections take precedence: a tag with {@code counts:
   * true} is kept, and a tag with {@code counts: false} does not count as a release of its commit.
   */
  public static void exclude(Service service, CorrectedDeployments corrected) {
    if (service.deployments().stream().allMatch(deployment -> deployment.code().tag().isEmpty())) {
      return;
    }
    Map<String, RedundantTagFilter> byEnvironment = new HashMap<>();
    for (ListIterator<Deployment> iterator = service.deployments().listIterator();
        iterator.hasNext(); ) {
      Deployment deployment = iterator.next();
      if (deployment.isLive()) {
        RedundantTagFilter environment =
            byEnvironment.computeIfAbsent(
                deployment.environmentKey(), unused -> new RedundantTagFilter());
        if (environment.isRedundantTag(deployment.code())
            && !corrected.isCounted(service, deployment)) {
          iterator.set(deployment.excluded("already released"));
        } else {
          environment.release(deployment.code());
        }
      }
    }
  }

  /**
   * Returns whether a tag only renames an earlier release. A tag on the live commit is not
   * redundant, because it joins the current rollout.
   */
  private boolean isRedundantTag(Deployment.Code code) {
    return !code.tag().isEmpty()
        && !code.sha().isEmpty()
        && !code.sha().equals(liveCommit)
        && releasedCommits.contains(code.sha())
        && !isHigherThanLive(VersionTag.parse(code.tag()));
  }

  private void release(Deployment.Code code) {
    Optional<VersionTag> version =
        code.tag().isEmpty() ? Optional.empty() : VersionTag.parse(code.tag());
    boolean isOtherCommit = code.sha().isEmpty() || !code.sha().equals(liveCommit);
    if (isOtherCommit || liveVersion.isEmpty() || isHigherThanLive(version)) {
      liveVersion = version;
    }
    liveCommit = code.sha();
    releasedCommits.add(code.sha());
  }

  private boolean isHigherThanLive(Optional<VersionTag> version) {
    return version.isPresent()
        && liveVersion.isPresent()
        && VersionTag.VERSION_ORDER.compare(version.get(), liveVersion.get()) > 0;
  }
}
