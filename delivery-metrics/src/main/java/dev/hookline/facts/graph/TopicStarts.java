package dev.hookline.facts.graph;

import dev.hookline.facts.graph.BranchStarts.UnknownStart;
import dev.hookline.model.Commit;
import dev.hookline.model.PullRequestChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Traces a commit back to the start of its topic branch. Results are cached and never invalidated,
 * so create a new instance after the history has changed.
 */
public final class TopicStarts {
  private final History history;
  private final PushLog log;
  private final Map<BranchPush, Optional<UnknownStart>> byPush = new HashMap<>();

  public TopicStarts(History history) {
    this.history = history;
    this.log = history.log();
  }

  /**
   * Returns the evidence about where a commit's topic branch starts; null if the commit graph
   * already knows the commit's ancestors, or no topic branch is found.
   */
  public @Nullable UnknownStart of(String sha) {
    if (hasKnownAncestors(sha)) {
      return null;
    }
    return Optional.ofNullable(firstPushToTopic(sha))
        .flatMap(this::ofPush)
        .orElseGet(() -> ofHeadWithoutPush(sha));
  }

  /**
   * Finds where a topic branch starts, by walking back from one of its pushes to the push that
   * created or force-pushed it. Returns nothing if the walk first reaches a commit whose ancestors
   * are known.
   */
  private Optional<UnknownStart> ofPush(BranchPush last) {
    List<BranchPush> chain = new ArrayList<>();
    Optional<UnknownStart> start = Optional.empty();
    for (BranchPush push = last; push != null; push = previousOf(push)) {
      if (byPush.containsKey(push)) {
        start = byPush.get(push);
        break;
      }
      chain.add(push);
      if (push.forced() || !isPushedOrImported(push.before())) {
        start = Optional.of(history.starts().unknownStart(push.branch(), push.at()));
        break;
      }
    }
    for (BranchPush push : chain) {
      byPush.put(push, start);
    }
    return start;
  }

  private @Nullable BranchPush previousOf(BranchPush push) {
    BranchPush previous = hasKnownAncestors(push.before()) ? null : firstPushToTopic(push.before());
    return previous != null && BranchPush.ORDER.compare(previous, push) < 0 ? previous : null;
  }

  private @Nullable BranchPush firstPushToTopic(String sha) {
    List<BranchPush> pushes = log.listing(sha);
    return pushes.isEmpty() || history.starts().isLongLived(pushes.get(0)) ? null : pushes.get(0);
  }

  /**
   * Finds where a commit's topic branch starts when no push of it was reported, because the event
   * was lost or the branch is in a fork. Uses a pull request that had the commit as its head, and
   * returns null if there is none.
   */
  private @Nullable UnknownStart ofHeadWithoutPush(String sha) {
    Commit head = log.commit(sha);
    for (PullRequestHistory request : history.requests().withCommit(sha)) {
      boolean isPushed = head != null && head.branch().equals(request.branch());
      if (!isPushed && !history.starts().isLongLived(request.branch())) {
        for (PullRequestChange state : request.states()) {
          if (state.headSha().equals(sha)) {
            return history.starts().unknownStart(request.branch(), state.at());
          }
        }
      }
    }
    return null;
  }

  private boolean isPushedOrImported(String sha) {
    return !sha.isEmpty() && (log.commit(sha) != null || hasKnownAncestors(sha));
  }

  /**
   * Returns whether a commit's real parents are known, or it was once the tip of a long-lived
   * branch.
   */
  private boolean hasKnownAncestors(String sha) {
    for (BranchPush push : log.fromOrTo(sha)) {
      if (history.starts().isLongLived(history.branches().first(push.branch()))) {
        return true;
      }
    }
    return log.hasParents(sha)
        || history.requests().mergedAs(sha).stream()
            .anyMatch(request -> BranchLog.hasLostPush(request, log));
  }
}
