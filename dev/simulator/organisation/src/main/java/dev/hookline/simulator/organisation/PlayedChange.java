package dev.hookline.simulator.organisation;

import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The life of one change: perhaps a Jira issue, then commits, a pull request, reviews, a merge. */
final class PlayedChange {

  private static final List<String> TYPES = List.of("Story", "Bug", "Task");
  private static final List<String> PRIORITIES = List.of("Medium", "High", "Low", "Highest");
  private static final List<MergeMethod> METHODS =
      List.of(MergeMethod.SQUASH, MergeMethod.MERGE, MergeMethod.REBASE);

  private final Product product;
  private final Scheduler time;
  private final User author;
  private final User reviewBot;
  private String branch;
  private @Nullable JiraIssue issue;
  private Instant begunAt;
  private SimulatedPullRequest pullRequest;

  PlayedChange(Product product, Scheduler time, User author, User reviewBot, String branch) {
    this.product = product;
    this.time = time;
    this.author = author;
    this.reviewBot = reviewBot;
    this.branch = branch;
  }

  /** Starts with a Jira issue or, without one, with the work. */
  void start(Instant at) {
    if (author.isBot() || time.chance(0.4)) {
      work(at);
      return;
    }
    User reporter = time.any(product.team);
    issue = product.jira.issue(reporter, at, time.any(TYPES), time.any(PRIORITIES));
    time.atWork(at, Duration.ofHours(4), this::work);
  }

  private void work(Instant at) {
    begunAt = at;
    if (issue != null) {
      issue.assign(author, at, author);
      issue.transition(author, at, JiraStatus.IN_PROGRESS);
      branch = (time.chance(0.7) ? issue.key() + "/" : "") + branch;
    }
    time.atWork(at, author.isBot() ? Duration.ofMinutes(5) : Duration.ofHours(3), this::open);
  }

  private void open(Instant at) {
    SimulatedCommit first = commit(begunAt).message(branch.replace('/', ' '));
    if (time.chance(0.2)) {
      pullRequest = product.repository.draftPullRequest(author, at, branch, first, commit(at));
      time.atWork(at, Duration.ofHours(4), this::readyForReview);
    } else {
      pullRequest = product.repository.pullRequest(author, at, branch, first);
      askForReview(at);
    }
    product.build(at, author, branch);
  }

  private void readyForReview(Instant at) {
    pullRequest.readyForReview(author, at);
    askForReview(at);
  }

  private void askForReview(Instant at) {
    if (time.chance(0.3)) {
      time.after(at, Duration.ofMinutes(4), t -> pullRequest.review(reviewBot, t, "commented"));
    }
    if (time.chance(0.12)) {
      time.atWork(at, Duration.ofHours(1), this::finish);
    } else {
      User reviewer = product.colleague(author);
      pullRequest.requestReview(author, at, reviewer);
      time.atWork(at, Duration.ofHours(3), t -> review(t, reviewer));
    }
  }

  private void review(Instant at, User reviewer) {
    if (time.chance(0.7)) {
      pullRequest.review(reviewer, at, "approved");
      time.atWork(at, Duration.ofHours(1), this::finish);
      return;
    }
    pullRequest.reviewComment(reviewer, at);
    pullRequest.review(reviewer, at, time.chance(0.5) ? "changes_requested" : "commented");
    time.atWork(at, Duration.ofHours(2), t -> revise(t, reviewer));
  }

  private void revise(Instant at, User reviewer) {
    if (time.chance(0.5)) {
      pullRequest.review(author, at, "commented");
    } else {
      pullRequest.comment(author, at);
    }
    product.repository.push(author, at, branch, commit(at));
    product.build(at, author, branch);
    time.atWork(at, Duration.ofHours(2), t -> review(t, reviewer));
  }

  private void finish(Instant at) {
    product.repository.forget(branch);
    if (time.chance(0.07)) {
      pullRequest.close(author, at);
      if (time.chance(0.3)) {
        time.atWork(at, Duration.ofHours(8), this::reopen);
      }
    } else {
      merge(at);
    }
  }

  private void reopen(Instant at) {
    pullRequest.reopen(author, at);
    time.atWork(at, Duration.ofHours(2), this::merge);
  }

  private void merge(Instant at) {
    User who = product.colleague(author);
    pullRequest.merge(who, at, time.any(METHODS));
    product.build(at, who, SimulatedRepository.DEFAULT_BRANCH);
    product.merged(at);
    if (issue != null) {
      issue.resolve(author, at);
      if (time.chance(0.05)) {
        time.atWork(at, Duration.ofHours(20), this::reopenIssue);
      }
    }
  }

  private void reopenIssue(Instant at) {
    issue.reopen(product.colleague(author), at);
    time.atWork(at, Duration.ofHours(5), t -> issue.resolve(author, t));
  }

  private SimulatedCommit commit(Instant authoredAt) {
    int lines = 1 + time.below(40) * time.below(10);
    SimulatedCommit commit =
        product.repository.commit(author, authoredAt, "src/" + branch + ".java");
    return commit.lines(lines, lines / 3);
  }
}
