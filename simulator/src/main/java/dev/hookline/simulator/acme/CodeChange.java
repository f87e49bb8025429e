package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Simulates one pull request, from its first commit until it is merged or closed. */
final class CodeChange {

  private static final double ASSISTED_SHARE = 0.11;
  private static final List<String> ASSISTANTS =
      List.of(
          "Claude <noreply@anthropic.com>", "Copilot <175728472+Copilot@users.noreply.github.com>");
  private static final List<MergeMethod> MERGE_METHODS =
      List.of(MergeMethod.SQUASH, MergeMethod.MERGE, MergeMethod.REBASE);

  private final AcmeService service;
  private final AcmeCompany company;
  private final Scheduler scheduler;
  private final User author;
  private final String branch;
  private final String file;
  private Consumer<Instant> onReady = at -> {};
  private Consumer<Instant> onMerged = at -> {};
  private SimulatedPullRequest pullRequest;

  CodeChange(AcmeService service, User author, String branch, String file) {
    this.service = service;
    this.company = service.company;
    this.scheduler = company.scheduler;
    this.author = author;
    this.branch = company.branchName(branch);
    this.file = file;
  }

  /** Sets what happens when the pull request is ready for review. */
  CodeChange onReady(Consumer<Instant> action) {
    onReady = action;
    return this;
  }

  /** Sets what happens when the pull request is merged. */
  CodeChange onMerged(Consumer<Instant> action) {
    onMerged = action;
    return this;
  }

  /** Returns the pull request, which must have been opened. */
  SimulatedPullRequest pullRequest() {
    return pullRequest;
  }

  /**
   * Makes the first commit, and schedules the pull request and its review. The commit message
   * provides the pull request's title and body.
   */
  void start(Instant at, String message) {
    boolean isAssisted = !author.isBot() && scheduler.chance(ASSISTED_SHARE);
    String trailer = isAssisted ? "\n\nCo-authored-by: " + scheduler.pick(ASSISTANTS) : "";
    SimulatedCommit firstCommit = commit(at, message + trailer);
    Duration codingTime = Duration.ofMinutes(author.isBot() ? 10 : 180);
    scheduler.afterWork(at, codingTime, now -> open(now, firstCommit));
  }

  /** Opens the pull request now, and merges it 20 minutes later. */
  void startUrgently(Instant at, String message) {
    pullRequest =
        service.repository.pullRequest(author, at, branch, commit(at.minusSeconds(600), message));
    service.ci.build(author, at, branch);
    scheduler.at(
        at.plusSeconds(900),
        now -> pullRequest.review(service.reviewerFor(author), now, "approved"));
    scheduler.at(at.plusSeconds(1200), now -> merge(author, now));
  }

  private void open(Instant at, SimulatedCommit firstCommit) {
    if (company.sometimes(0.2)) {
      SimulatedCommit secondCommit = commit(at, "Add tests");
      pullRequest =
          service.repository.draftPullRequest(author, at, branch, firstCommit, secondCommit);
      service.ci.build(author, at, branch);
      scheduler.afterWork(at, Duration.ofHours(4), this::finishDraft);
    } else {
      pullRequest = service.repository.pullRequest(author, at, branch, firstCommit);
      service.ci.build(author, at, branch);
      requestReview(at);
    }
  }

  private void finishDraft(Instant at) {
    pullRequest.readyForReview(author, at);
    requestReview(at);
  }

  private void requestReview(Instant at) {
    User reviewer = service.reviewerFor(author);
    onReady.accept(at);
    if (company.sometimes(0.3)) {
      scheduler.at(
          at.plusSeconds(240), now -> pullRequest.review(company.reviewBot(), now, "commented"));
    }
    if (company.sometimes(0.9)) {
      pullRequest.requestReview(author, at, reviewer);
    }
    scheduler.afterWork(at, service.pickupTime, now -> review(reviewer, now));
  }

  private void review(User requested, Instant at) {
    // The requested reviewer may have left the company.
    User reviewer = service.team.contains(requested) ? requested : service.reviewerFor(author);
    if (scheduler.chance(0.03) || company.sometimes(0.08)) {
      finish(reviewer, at);
    } else if (company.sometimes(0.25)) {
      pullRequest.reviewComment(reviewer, at);
      pullRequest.review(reviewer, at, "commented");
      scheduler.afterWork(at, Duration.ofMinutes(90), now -> revise(reviewer, now));
    } else if (scheduler.chance(0.82)) {
      pullRequest.review(reviewer, at, "approved");
      scheduler.afterWork(at, Duration.ofMinutes(50), now -> finish(reviewer, now));
    } else {
      pullRequest.review(reviewer, at, "changes_requested");
      scheduler.afterWork(at, Duration.ofMinutes(90), now -> revise(reviewer, now));
    }
  }

  private void revise(User reviewer, Instant at) {
    if (company.sometimes(0.5)) {
      pullRequest.review(author, at, "commented");
    } else if (company.sometimes(0.9)) {
      pullRequest.comment(author, at);
    }
    service.repository.push(author, at, branch, commit(at, "Address the review").lines(12, 5));
    service.ci.build(author, at, branch);
    scheduler.afterWork(at, service.pickupTime.dividedBy(2), now -> review(reviewer, now));
  }

  /** Merges the pull request, or sometimes closes it. */
  private void finish(User reviewer, Instant at) {
    if (!company.sometimes(0.1)) {
      merge(service.team.contains(author) ? author : reviewer, at);
      return;
    }
    pullRequest.close(author, at);
    if (scheduler.chance(0.3)) {
      scheduler.afterWork(at, Duration.ofHours(8), now -> reopen(reviewer, now));
    }
  }

  private void reopen(User reviewer, Instant at) {
    pullRequest.reopen(author, at);
    scheduler.afterWork(at, Duration.ofHours(2), now -> merge(reviewer, now));
  }

  private void merge(User merger, Instant at) {
    if (company.practices.isVaried()) {
      pullRequest.merge(merger, at, scheduler.pick(MERGE_METHODS));
      service.ci.build(merger, at, SimulatedRepository.MAIN);
    } else {
      // The push of a merge commit lists the branch's commits, so the demo can omit their pushes.
      pullRequest.merge(merger, at, MergeMethod.MERGE);
    }
    onMerged.accept(at);
  }

  private SimulatedCommit commit(Instant at, String message) {
    int lines = 3 + scheduler.randomInt(40) * scheduler.randomInt(12);
    return service.repository.commit(author, at, file).message(message).lines(lines, lines / 3);
  }
}
