package dev.hookline.facts.change;

import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A merged pull request or a direct commit.
 *
 * @param index a small number that tells it from the repository's other changes
 * @param request null for a direct commit
 * @param commits its own commits, as far as pushes list them. A direct commit has only itself.
 * @param paths the changed files, as {@link Commit#paths}; empty if they are unknown
 * @param isPromotion whether it only moves merged changes to another branch
 */
public record Change(
    int index,
    @Nullable PullRequestHistory request,
    List<Commit> commits,
    List<String> paths,
    boolean isPromotion) {
  private static final Duration MAX_COMMIT_AGE = Duration.ofDays(365);

  /** The direct commits, the merged pull requests and the clone's commits, each oldest first. */
  public static final Comparator<Change> ORDER =
      Comparator.comparing(Change::isFromClone)
          .thenComparing(Change::request, Comparator.nullsFirst(PullRequestHistory.BY_MERGE))
          .thenComparing(Change::mergedAt)
          .thenComparing(Change::sha);

  /** Returns when a commit was written. A date over a year before its push is not believed. */
  public static Instant writtenAt(Commit commit) {
    return commit.authoredAt().isAfter(commit.pushedAt().minus(MAX_COMMIT_AGE))
        ? commit.authoredAt()
        : commit.pushedAt();
  }

  /**
   * Returns whether it is a direct commit such as {@code Revert "Add search (#12)"}. Such a commit
   * gets no row, because it names a pull request. It still takes its original back.
   */
  public boolean isOnlyRevert() {
    return request == null
        && !isFromClone()
        && !commits.get(0).mentions().pullRequestNumbers().isEmpty();
  }

  /** Returns whether only a clone has this commit. Its committer date stands for a push. */
  public boolean isFromClone() {
    return request == null && commits.get(0).origin().source().equals(CloneObjects.SOURCE);
  }

  /**
   * Returns whether a deployment only repeats the committer date of this commit of a clone, as a
   * lightweight tag on it does. Nothing is then known about how long the commit waited.
   */
  public boolean hasUnknownWaitUntil(Instant deployedAt) {
    return isFromClone() && deployedAt.equals(mergedAt());
  }

  /** Returns its merge commit, or the direct commit; empty if it is unknown. */
  public String sha() {
    return request == null ? commits.get(0).sha() : request.sha();
  }

  /** Returns the branch that it went into. */
  public String base() {
    return request == null ? commits.get(0).branch() : request.latest().baseRef();
  }

  /** Returns the title of the pull request, or the subject of the commit. */
  public String title() {
    return request == null ? commits.get(0).subject() : request.latest().title();
  }

  /** Returns when it was merged or pushed. */
  public Instant mergedAt() {
    return request == null ? commits.get(0).pushedAt() : request.end();
  }

  /** Returns what its description and then its commits refer to. */
  public List<Mentions> mentions() {
    return Stream.concat(
            Stream.ofNullable(request).map(merged -> merged.latest().mentions()),
            commits.stream().map(Commit::mentions))
        .toList();
  }

  @Override
  public int hashCode() {
    return index;
  }
}
