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
 * A merged pull request, a commit pushed directly to the default branch (a direct commit), or a
 * commit known only from an imported git clone.
 *
 * @param index a small number that identifies the change within its repository, for use in bit sets
 * @param request null if the change is a commit
 * @param commits the pull request's commits, as far as pushes list them, or else the single commit
 * @param paths the changed files, as {@link Commit#paths}; empty if they are unknown
 * @param isPromotion whether the pull request only carries already merged changes to another
 *     branch, such as from {@code develop} to {@code main}
 * @param namedRequest what the number in a direct commit's subject, such as {@code (#12)}, means
 */
public record Change(
    int index,
    @Nullable PullRequestHistory request,
    List<Commit> commits,
    List<String> paths,
    boolean isPromotion,
    NamedRequest namedRequest) {

  /** Whether the subject of a direct commit names a pull request. */
  public enum NamedRequest {
    /** It has no number, or that of an issue. */
    NONE,
    /** It has the number of a known pull request. */
    KNOWN,
    /** The commit may be the squash of a pull request that no event has shown. */
    UNSEEN
  }

  private static final Duration MAX_COMMIT_AGE = Duration.ofDays(365);

  /**
   * Sorts direct commits first, then merged pull requests, then commits known only from a clone.
   * Each group is sorted oldest first.
   */
  public static final Comparator<Change> ORDER =
      Comparator.comparing(Change::isFromClone)
          .thenComparing(Change::request, Comparator.nullsFirst(PullRequestHistory.BY_MERGE))
          .thenComparing(Change::mergedAt)
          .thenComparing(Change::sha);

  /**
   * Returns a commit's author date, or its push time if the author date is over a year earlier and
   * therefore implausible.
   */
  public static Instant writtenAt(Commit commit) {
    return commit.authoredAt().isAfter(commit.pushedAt().minus(MAX_COMMIT_AGE))
        ? commit.authoredAt()
        : commit.pushedAt();
  }

  /**
   * Returns whether this is a direct commit that reverts a pull request, such as {@code Revert "Add
   * search (#12)"}. Such a commit gets no fact row, but it marks the original change as reverted.
   */
  public boolean isDirectRevertOfRequest() {
    return namedRequest != NamedRequest.NONE
        && !isFromClone()
        && !commits.get(0).mentions().revertedTitle().isEmpty();
  }

  /**
   * Returns whether this change is a commit known only from an imported clone. Its committer date
   * is then used as the push time.
   */
  public boolean isFromClone() {
    return request == null && commits.get(0).origin().source().equals(CloneObjects.SOURCE);
  }

  /**
   * Returns whether the time from this change to its deployment is unknown. That is so if the
   * change comes from an imported clone and {@code deployedAt} equals its committer date. A
   * lightweight tag, for example, has no date other than that of its commit.
   */
  public boolean hasUnknownWaitUntil(Instant deployedAt) {
    return isFromClone() && deployedAt.equals(mergedAt());
  }

  /**
   * Returns the hash of the pull request's merge commit, or of the commit itself; empty if it is
   * unknown.
   */
  public String sha() {
    return request == null ? commits.get(0).sha() : request.sha();
  }

  /** Returns the branch that this change was merged or pushed into. */
  public String base() {
    return request == null ? commits.get(0).branch() : request.latest().baseRef();
  }

  /** Returns the title of the pull request, or the subject of the commit. */
  public String title() {
    return request == null ? commits.get(0).subject() : request.latest().title();
  }

  /** Returns when this change was merged or pushed. */
  public Instant mergedAt() {
    return request == null ? commits.get(0).pushedAt() : request.end();
  }

  /**
   * Returns the references (such as issue keys and commit hashes) found in the pull request's
   * description, if there is one, followed by those in each commit message.
   */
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
