package dev.hookline.importer.host;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.host.PushSource.Push;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Imports the pushes to the default branch, to deployed branches, and to branches into which pull
 * requests were merged. Their commits determine which deployment contains which change.
 */
public final class PushEvents {
  /** Maximum number of commits in a push, as in GitHub's webhooks. */
  private static final int MAX_COMMITS = 2_048;

  /** How far to look back for commits. A commit may be pushed long after it was made. */
  private static final Duration COMMIT_AGE = Duration.ofDays(30);

  private final PushSource source;
  private final RepositoryStep repository;
  private final PullRequestBranches pullRequests;
  private final Instant since;
  private final CommitCache commits;
  private final List<Push> pushes = new ArrayList<>();
  private final Set<String> seen = new HashSet<>();
  private final Set<String> seenOnDefaultBranch = new HashSet<>();

  private PushEvents(PushSource source, PullRequestBranches pullRequests, Instant since) {
    this.source = source;
    this.repository = source.repository();
    this.since = since;
    this.pullRequests = pullRequests;
    this.commits = new CommitCache(source);
  }

  /**
   * Emits the commits of the pull requests, and then the pushes.
   *
   * @param deployments the production deployments, each with {@code ref} and {@code sha}
   * @param wasPushed false if no branch has changed since the last import
   */
  public static void emitAll(
      PushSource source,
      PullRequestBranches pullRequests,
      List<JsonNode> deployments,
      boolean wasPushed) {
    RepositoryStep repository = source.repository();
    pullRequests.emitPushes();
    // A branch is first imported when it is deployed, so its pushes may be older than the last
    // import.
    if (deployments.stream().anyMatch(deployment -> isOfNewBranch(source, deployment))) {
      new PushEvents(source, pullRequests, repository.createdSince(COMMIT_AGE))
          .emitBranches(deployments);
    } else if (wasPushed) {
      new PushEvents(source, pullRequests, repository.since()).emitBranches(deployments);
    }
  }

  private static boolean isOfNewBranch(PushSource source, JsonNode deployment) {
    String defaultBranch = source.repository().defaultBranch();
    String branch = branchOf(deployment);
    String sha = deployment.path("sha").asText("");
    return !branch.isEmpty()
        && !sha.isEmpty()
        && !branch.equals(defaultBranch)
        && !source.isPushed(branch, sha)
        && !source.isPushed(defaultBranch, sha);
  }

  /** Returns the branch or tag that a deployment names; empty if it names only a commit hash. */
  private static String branchOf(JsonNode deployment) {
    String ref = deployment.path("ref").asText("").replaceFirst("^refs/heads/", "");
    return ref.equals(deployment.path("sha").asText()) ? "" : ref;
  }

  private void emitBranches(List<JsonNode> deployments) {
    Set<String> branches = new HashSet<>(pullRequests.bases());
    readPushes(repository.defaultBranch());
    pullRequests.bases().stream().skip(1).forEach(this::attemptReadPushes);
    for (JsonNode deployment : deployments) {
      String ref = branchOf(deployment);
      String sha = deployment.path("sha").asText();
      if (!ref.isEmpty()
          && !commits.contains(sha)
          && !pullRequests.isHead(ref)
          && branches.add(ref)) {

        attemptReadPushes(ref);
      }
    }
    // Oldest first, because a commit belongs to the first push that contained it.
    pushes.sort(Comparator.comparing(Push::at));
    pushes.forEach(push -> repository.step().attempt("push " + push.after(), () -> emit(push)));
  }

  private void attemptReadPushes(String branch) {
    repository.step().attempt("branch " + branch, () -> readPushes(branch));
  }

  private void readPushes(String branch) {
    List<Push> found = new ArrayList<>(source.pushes(branch, since));
    for (int i = 0; i < found.size(); i++) {
      // Read from the newest push and from each merge. Any other commit that is still unknown after
      // that was removed by a force push.
      if (i == 0 || pullRequests.filesOfMerge(found.get(i).after()).isPresent()) {
        commits.read(found.get(i).after(), found.get(found.size() - 1).at().minus(COMMIT_AGE));
      }
    }
    Collections.reverse(found);
    pushes.addAll(found);
  }

  private void emit(Push push) {
    commits.visitNew(push.before(), seen);
    List<ObjectNode> listed = commits.visitNew(push.after(), seen);
    if (push.branch().equals(repository.defaultBranch())) {
      commits.visitNew(push.before(), seenOnDefaultBranch);
      listed = commits.visitNew(push.after(), seenOnDefaultBranch);
    }
    listed = listed.subList(Math.max(0, listed.size() - MAX_COMMITS), listed.size());
    addFiles(push, listed);
    source.emit(push, listed);
  }

  /**
   * Sets the {@code modified} paths of a push's commits. A merge commit gets the files of its pull
   * request. The files of a directly pushed commit cost an API request, so they are read only if
   * the catalog needs paths to tell the repository's services apart.
   */
  private void addFiles(Push push, List<ObjectNode> listed) {
    boolean needsFiles =
        hasPaths()
            && !push.created()
            && push.at().isBefore(repository.events().until())
            && !source.isPushed(push.branch(), push.after());
    for (int i = listed.size() - 1; i >= 0; i--) {
      ObjectNode commit = listed.get(i);
      String sha = text(commit, "/id");
      Optional<List<String>> files = pullRequests.filesOfMerge(sha);
      needsFiles &= files.isEmpty(); // A merge brought the earlier commits.
      if (needsFiles) {
        files = Optional.of(source.files(sha));
      }
      files.ifPresent(paths -> commit.setAll(object("modified", paths)));
    }
  }

  private boolean hasPaths() {
    String name = repository.name();
    return repository.catalog().services().stream()
        .anyMatch(
            service ->
                (service.repository().equalsIgnoreCase(name) && !service.paths().isEmpty())
                    || (service.deployedFrom() != null
                        && service.deployedFrom().repository().equalsIgnoreCase(name)));
  }
}
