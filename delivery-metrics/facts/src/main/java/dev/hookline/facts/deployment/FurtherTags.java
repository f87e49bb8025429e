package dev.hookline.facts.deployment;

import java.util.HashMap;
import java.util.HashSet;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A further tag on a commit that a service has already released is no deployment, unless its
 * version is higher than the live version.
 *
 * <p>A project tags v3.11.0, then v3.11.1, and then v0.311.0 on the first commit, as the version of
 * its library. Nobody went back to that commit. But v3.11.2 on it would be a rollback.
 */
public final class FurtherTags {
  private final Set<String> releasedCommits = new HashSet<>();
  private String liveCommit = "";
  private Optional<VersionTag> liveVersion = Optional.empty();

  private FurtherTags() {}

  /**
   * Excludes the further tags among a service's deployments. A tag that a correction has excluded
   * released nothing, and a tag that a correction counts stays.
   */
  public static void exclude(Service service, CorrectedDeployments corrected) {
    if (service.deployments().stream().allMatch(deployment -> deployment.code().tag().isEmpty())) {
      return;
    }
    Map<String, FurtherTags> byEnvironment = new HashMap<>();
    for (ListIterator<Deployment> iterator = service.deployments().listIterator();
        iterator.hasNext(); ) {
      Deployment deployment = iterator.next();
      if (deployment.isLive()) {
        FurtherTags environment =
            byEnvironment.computeIfAbsent(deployment.environmentKey(), unused -> new FurtherTags());
        if (environment.isFurtherTag(deployment.code())
            && !corrected.isCounted(service, deployment)) {
          iterator.set(deployment.excluded("already released"));
        } else {
          environment.release(deployment.code());
        }
      }
    }
  }

  /** A tag on the live commit is not excluded: it belongs to the live rollout. */
  private boolean isFurtherTag(Deployment.Code code) {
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
