package dev.hookline.importer.host;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.StepRun;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the branches, commits and changed files of a repository's pull requests, which the
 * import of pushes needs.
 */
public final class PullRequestBranches {
  /**
   * The head branch of a pull request.
   *
   * @param endedAt when the pull request was closed; for an open one, when it was last updated
   * @param author the author's account in webhook format
   * @param commits the commits in the format of a push webhook, oldest first
   * @param files the paths that the pull request changes
   */
  public record Head(
      long number,
      String branch,
      Instant createdAt,
      Instant endedAt,
      JsonNode author,
      List<ObjectNode> commits,
      List<String> files) {}

  private final PushSource source;
  private final Map<Long, Head> byNumber = new LinkedHashMap<>();
  private final Map<String, List<String>> filesByMergeCommit = new HashMap<>();
  private final Set<String> bases = new LinkedHashSet<>();
  private final Set<String> heads = new HashSet<>();

  public PullRequestBranches(PushSource source) {
    this.source = source;
    bases.add(source.repository().defaultBranch());
  }

  /** Adds a pull request, whether it is open, closed or merged. */
  public void add(Head head) {
    byNumber.put(head.number(), head);
    heads.add(head.branch());
  }

  /**
   * Records that a pull request with the given changed files was merged into the branch {@code
   * base}.
   */
  public void addMerge(String base, String mergeCommit, List<String> files) {
    bases.add(base);
    filesByMergeCommit.put(mergeCommit, files);
  }

  /** Returns the default branch, and then each branch that a pull request was merged into. */
  Set<String> bases() {
    return bases;
  }

  boolean isHead(String branch) {
    return heads.contains(branch);
  }

  /**
   * Returns the changed files of the pull request that has this merge commit; empty if there is
   * none.
   */
  Optional<List<String>> filesOfMerge(String sha) {
    return Optional.ofNullable(filesByMergeCommit.get(sha));
  }

  /**
   * Emits one push to each pull request's head branch, with the commits for which ClickHouse has no
   * push yet. Head branches that are also {@link #bases} are skipped, because their real pushes are
   * imported.
   */
  void emitPushes() {
    StepRun step = source.repository().step();
    for (Head head : byNumber.values()) {
      if (!bases.contains(head.branch())) {
        step.attempt("the commits of pull request " + head.number(), () -> emitPush(head));
      }
    }
  }

  private void emitPush(Head head) {
    List<ObjectNode> missing =
        head.commits().stream()
            .filter(commit -> !source.isPushed(head.branch(), text(commit, "/id")))
            .toList();
    if (missing.isEmpty()) {
      return;
    }
    ObjectNode lastCommit =
        missing.get(missing.size() - 1).setAll(object("modified", head.files()));
    boolean created = missing.size() == head.commits().size();
    Instant authoredAt = time(missing.get(0), "/timestamp");
    Instant at = head.createdAt();
    if (!created && authoredAt.isAfter(at)) {
      at = Collections.min(List.of(authoredAt, head.endedAt()));
    }
    source.emit(
        new PushSource.Push(
            head.branch(),
            at,
            /* before= */ "",
            text(lastCommit, "/id"),
            created,
            /* forced= */ false,
            head.author()),
        missing);
  }
}
