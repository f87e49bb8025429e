package dev.hookline.facts.shipping;

import static java.util.Objects.requireNonNull;

import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Drives a simulated repository, and tracks which work each branch really contains. */
final class TrackedRepository {

  record OpenPullRequest(
      SimulatedPullRequest simulated, String title, String branch, String base) {}

  private static final List<MergeMethod> MERGE_METHODS = List.of(MergeMethod.values());

  private final Journal journal;
  private final SimulatedRepository repository;
  private final User author;
  private final Map<String, Revision> tips = new HashMap<>();
  private final List<SimulatedCommit> unpushed = new ArrayList<>();

  TrackedRepository(Journal journal, String name, String defaultBranch) {
    this.journal = journal;
    this.repository = journal.organisation.repository(name, defaultBranch);
    this.author = journal.author;
    tips.put(defaultBranch, new Revision(repository.head(), "README.md", Set.of()));
  }

  Revision tip(String branch) {
    return requireNonNull(tips.get(branch), branch);
  }

  void createBranch(String branch, String from) {
    repository.createBranch(author, journal.advanceClock(10), branch, from);
    tips.put(branch, tip(from));
  }

  /** Pushes one to three commits without a pull request. */
  void pushDirectly(String branch, String path) {
    for (String message : messages()) {
      journal.land(commit(branch, path, message), message, true);
    }
    push(branch);
  }

  /** Opens a pull request with one to three new commits. */
  OpenPullRequest openPullRequest(String base, String path) {
    return openPullRequest(base, path, messages());
  }

  /** Opens a pull request with one commit. */
  OpenPullRequest openPullRequest(String base, String path, String message) {
    return openPullRequest(base, path, List.of(message));
  }

  private OpenPullRequest openPullRequest(String base, String path, List<String> messages) {
    String branch = "topic-" + journal.nextNumber();
    tips.put(branch, tip(base));
    messages.forEach(message -> commit(branch, path, message));
    push(branch);
    return open(branch, base, messages.get(0));
  }

  /** Merges new work by a merge commit, a squash or a rebase. */
  Revision merge(OpenPullRequest pullRequest) {
    return merge(pullRequest, MERGE_METHODS.get(journal.randomInt(MERGE_METHODS.size())), true);
  }

  private Revision merge(OpenPullRequest pullRequest, MergeMethod method, boolean isNewWork) {
    pullRequest.simulated().merge(author, journal.advanceClock(60), method);
    Revision head = tip(pullRequest.branch());
    Revision result =
        tip(pullRequest.base())
            .child(pullRequest.simulated().mergeCommitSha(), head.path())
            .holding(method == MergeMethod.MERGE ? head.holds() : Set.of());
    tips.put(pullRequest.base(), result);
    journal.land(result, pullRequest.title(), isNewWork);
    return result;
  }

  /** Merges a change of manifests. */
  Revision mergeManifest(OpenPullRequest pullRequest) {
    return merge(pullRequest, MergeMethod.SQUASH, false);
  }

  /** Merges one long-lived branch into another by a pull request. */
  void promote(String branch, String base) {
    merge(open(branch, base, "Bring " + branch + " to " + base), MergeMethod.MERGE, false);
  }

  /** Brings one commit, without its ancestors, to a branch: {@code git cherry-pick -x}. */
  void backport(Revision original, String title, String base) {
    String message = title + "\n\n(cherry picked from commit " + original.sha() + ")";
    OpenPullRequest pullRequest = openPullRequest(base, original.path(), message);
    tips.put(pullRequest.branch(), tip(pullRequest.branch()).holding(Set.of(original.sha())));
    merge(pullRequest, MergeMethod.MERGE, false);
  }

  /** Deploys a commit of a branch. The deployment has just ended with this state. */
  void deploy(String branch, Revision commit, String environment, String state) {
    repository
        .deploy(journal.advanceClock(10), environment, commit.sha(), branch)
        .status(journal.advanceClock(10), state);
  }

  private List<String> messages() {
    return IntStream.rangeClosed(0, journal.randomInt(3))
        .mapToObj(i -> "Improve part " + journal.nextNumber())
        .toList();
  }

  private Revision commit(String branch, String path, String message) {
    SimulatedCommit commit = repository.commit(author, journal.advanceClock(60), path);
    unpushed.add(commit.message(message));
    tips.put(branch, tip(branch).child(commit.sha(), path));
    return tip(branch);
  }

  private void push(String branch) {
    repository.push(
        author, journal.advanceClock(10), branch, unpushed.toArray(SimulatedCommit[]::new));
    unpushed.clear();
  }

  /**
   * Opens a pull request without a description, so that the rules must find trailers in the
   * commits.
   */
  private OpenPullRequest open(String branch, String base, String message) {
    String title = message.lines().findFirst().orElseThrow();
    SimulatedPullRequest simulated =
        repository.pullRequestInto(author, journal.advanceClock(10), branch, base, title);
    return new OpenPullRequest(simulated, title, branch, base);
  }
}
