package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.Scheduler;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** One pull request, from its first commit to its merge. */
final class CodeChange {

  private static final double ASSISTED_SHARE = 0.11;
  private static final List<String> ASSISTANTS =
      List.of(
          "Claude <noreply@anthropic.com>", "Copilot <175728472+Copilot@users.noreply.github.com>");

  private final Scheduler time;
  private final AcmeService service;
  private final User author;
  private final String branch;
  private final String message;
  private final String file;

  /**
   * Prepares a change.
   *
   * @param message of the first commit, which gives the pull request its title and body
   */
  CodeChange(
      Scheduler time,
      AcmeService service,
      User author,
      String branch,
      String message,
      String file) {
    this.time = time;
    this.service = service;
    this.author = author;
    this.branch = branch;
    this.message = message;
    this.file = file;
  }

  /** Writes the change and has it reviewed. Each callback gets the time of its step. */
  void start(Instant at, Consumer<Instant> ready, Consumer<Instant> merged) {
    boolean assisted = !author.isBot() && time.chance(ASSISTED_SHARE);
    SimulatedCommit first =
        commit(at, message + (assisted ? "\n\nCo-authored-by: " + time.any(ASSISTANTS) : ""));
    Consumer<Instant> open =
        opened -> {
          SimulatedPullRequest request = open(opened, first);
          User reviewer = service.reviewerFor(author);
          ready.accept(opened);
          time.afterWork(opened, service.pickup, t -> review(request, reviewer, t, merged));
        };
    time.afterWork(at, Duration.ofMinutes(author.isBot() ? 10 : 180), open);
  }

  /** Opens the pull request, and merges it 20 minutes later. */
  void rush(Instant at, Consumer<SimulatedPullRequest> merged) {
    SimulatedPullRequest request = open(at, commit(at.minusSeconds(600), message));
    time.at(at.plusSeconds(900), t -> request.review(service.reviewerFor(author), t, "approved"));
    time.at(
        at.plusSeconds(1200),
        t -> {
          request.merge(author, t, MergeMethod.MERGE);
          merged.accept(request);
        });
  }

  private SimulatedPullRequest open(Instant at, SimulatedCommit first) {
    SimulatedPullRequest request = service.repository.pullRequest(author, at, branch, first);
    service.build(author, at, branch);
    return request;
  }

  private void review(
      SimulatedPullRequest request, User reviewer, Instant at, Consumer<Instant> merged) {
    // Nobody reviews after leaving the company.
    User who = service.team.contains(reviewer) ? reviewer : service.reviewerFor(author);
    if (time.chance(0.03)) {
      merge(request, who, at, merged);
    } else if (time.chance(0.82)) {
      request.review(who, at, "approved");
      time.afterWork(at, Duration.ofMinutes(50), t -> merge(request, who, t, merged));
    } else {
      request.review(who, at, "changes_requested");
      time.afterWork(at, Duration.ofMinutes(90), t -> revise(request, who, t, merged));
    }
  }

  private void revise(
      SimulatedPullRequest request, User reviewer, Instant at, Consumer<Instant> merged) {
    service.repository.push(author, at, branch, commit(at, "Address the review").lines(12, 5));
    service.build(author, at, branch);
    time.afterWork(at, service.pickup.dividedBy(2), t -> review(request, reviewer, t, merged));
  }

  /** A merge commit, because its push lists the branch's commits. That saves their own pushes. */
  private void merge(
      SimulatedPullRequest request, User reviewer, Instant at, Consumer<Instant> merged) {
    request.merge(service.team.contains(author) ? author : reviewer, at, MergeMethod.MERGE);
    merged.accept(at);
  }

  private SimulatedCommit commit(Instant at, String text) {
    int lines = 3 + time.below(40) * time.below(12);
    return service.repository.commit(author, at, file).message(text).lines(lines, lines / 3);
  }
}
