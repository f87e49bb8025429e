package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simulated GitHub pull request from a branch of the same repository. */
public final class SimulatedPullRequest extends IssueOrPullRequest {

  public enum MergeMethod {
    /** Adds the branch's commits and a merge commit to the base branch. */
    MERGE,
    /** Adds a single new commit, whose author time is the time of the merge. */
    SQUASH,
    /** Adds a copy of each commit, with the original author time and a new SHA. */
    REBASE
  }

  /** A submitted review, which can be dismissed. */
  public record Review(long id, User reviewer, Instant submittedAt) {}

  private final long id;
  private final String description;
  private final Branch branch;
  private final List<SimulatedCommit> commits;
  private final List<Json> requestedReviewers = new ArrayList<>();
  private String base;
  private String baseSha;
  private boolean draft;
  private String mergeCommitSha;
  private @Nullable Instant mergedAt;
  private @Nullable Json mergedBy;
  private int reviewComments;

  SimulatedPullRequest(
      SimulatedRepository repository, User author, Instant at, Branch branch, String message) {
    super(repository, author, at, message.split("\n", 2)[0]);
    this.description = message.substring(title.length()).strip();
    this.id = repository.organisation.nextId();
    this.branch = branch;
    this.commits = branch.commits;
  }

  /** Sends the {@code opened} webhook. */
  SimulatedPullRequest open(Instant at, String baseBranch, boolean isDraft) {
    draft = isDraft;
    branch.pullRequest = this;
    setBase(baseBranch);
    change(author, at, "opened");
    // From now on GitHub shows the commit of a test merge.
    mergeCommitSha = repository.organisation.nextSha();
    return this;
  }

  /**
   * Returns the pull request's id, which differs from the issue id that its comment webhooks carry.
   */
  public long id() {
    return id;
  }

  /**
   * Returns the SHA of the merge commit. Before the merge, it is that of GitHub's test merge, which
   * is on no branch.
   */
  public String mergeCommitSha() {
    return mergeCommitSha;
  }

  @Override
  public String url() {
    return repository.url() + "/pull/" + number();
  }

  public void readyForReview(User who, Instant at) {
    draft = false;
    change(who, at, "ready_for_review");
  }

  public void convertToDraft(User who, Instant at) {
    draft = true;
    change(who, at, "converted_to_draft");
  }

  public void requestReview(User who, Instant at, User reviewer) {
    requestedReviewers.add(reviewer.json());
    change(who, at, "review_requested", "requested_reviewer", reviewer.json());
  }

  public void changeBase(User who, Instant at, String newBase) {
    Json from = Json.of("ref", Json.of("from", base), "sha", Json.of("from", baseSha));
    setBase(newBase);
    change(who, at, "edited", "changes", Json.of("base", from));
  }

  /**
   * Submits a review.
   *
   * @param state {@code approved}, {@code changes_requested} or {@code commented}
   */
  public Review review(User who, Instant at, String state) {
    requestedReviewers.remove(who.json());
    Review review = new Review(repository.organisation.nextId(), who, at);
    sendReview(who, at, "submitted", review, state);
    return review;
  }

  /** Dismisses a review, which keeps its original submission time. */
  public void dismiss(User who, Instant at, Review review) {
    sendReview(who, at, "dismissed", review, "dismissed");
  }

  /**
   * Adds a comment on a line of the diff. GitHub would also send a review with the state {@code
   * commented}, which the caller must submit separately.
   */
  public void reviewComment(User who, Instant at) {
    touch(at);
    reviewComments++;
    long commentId = repository.organisation.nextId();
    Json comment =
        Json.of("id", commentId, "user", who.json(), "commit_id", branch.head)
            .put("path", commits.get(0).files.get(0), "body", "Why?")
            .put("html_url", url() + "#discussion_r" + commentId)
            .put("created_at", at, "updated_at", at);
    Json body = Json.of("action", "created", "comment", comment, "pull_request", json());
    repository.send("pull_request_review_comment", at, who, body);
  }

  /** Merges the pull request, which also pushes to the base branch. */
  public void merge(User who, Instant at, MergeMethod method) {
    requireOpen();
    List<SimulatedCommit> merged = commitsOf(method, at, who);
    mergeCommitSha = merged.get(merged.size() - 1).sha();
    mergedAt = at;
    mergedBy = who.json();
    close(who, at);
    branch.commits = new ArrayList<>();
    repository.push(who, at, base, merged.toArray(SimulatedCommit[]::new));
  }

  /**
   * Sends the {@code synchronize} webhook after a push to the branch, if the pull request is open.
   */
  void synchronize(User who, Instant at, String oldHead) {
    if (isOpen()) {
      change(who, at, "synchronize", "before", oldHead, "after", branch.head);
    }
  }

  @Override
  void send(User who, Instant at, Json body) {
    Json fullObject =
        json()
            .put("merged", mergedAt != null, "merged_by", mergedBy)
            .put("review_comments", reviewComments, "commits", commits.size())
            .put("additions", commits.stream().mapToInt(commit -> commit.additions).sum())
            .put("deletions", commits.stream().mapToInt(commit -> commit.deletions).sum())
            .put("changed_files", files().length);
    if (!description.isEmpty()) {
      fullObject.put("body", description);
    }
    repository.send(
        "pull_request", at, who, body.put("number", number(), "pull_request", fullObject));
  }

  @Override
  Json issueJson() {
    Json links = Json.of("url", url(), "html_url", url(), "merged_at", mergedAt);
    return common(issueId).put("draft", draft, "pull_request", links);
  }

  /**
   * Returns the pull request as it appears in review webhooks, which omit {@code merged} and the
   * size of the change.
   */
  private Json json() {
    return common(id)
        .put("draft", draft, "merged_at", mergedAt, "merge_commit_sha", mergeCommitSha)
        .put("requested_reviewers", requestedReviewers)
        .put("head", side(branch.name, branch.head), "base", side(base, baseSha));
  }

  private Json side(String ref, String sha) {
    return Json.of("ref", ref, "sha", sha, "repo", repository.json());
  }

  private void sendReview(User who, Instant at, String action, Review review, String state) {
    touch(at);
    Json json =
        Json.of("id", review.id, "user", review.reviewer.json(), "body", null, "state", state)
            .put("submitted_at", review.submittedAt, "commit_id", branch.head)
            .put("html_url", url() + "#pullrequestreview-" + review.id);
    Json body = Json.of("action", action, "review", json, "pull_request", json());
    repository.send("pull_request_review", at, who, body);
  }

  private void setBase(String newBase) {
    base = newBase;
    baseSha = repository.head(newBase);
  }

  private String[] files() {
    return commits.stream()
        .flatMap(commit -> commit.files.stream())
        .distinct()
        .toArray(String[]::new);
  }

  /**
   * Returns the message of a squash commit, which is the title and number of the pull request
   * followed by the body of its first commit's message.
   */
  private String squashMessage() {
    String firstMessage = commits.get(0).message;
    int bodyStart = firstMessage.indexOf('\n');
    return title
        + " (#"
        + number()
        + ")"
        + (bodyStart < 0 ? "" : firstMessage.substring(bodyStart));
  }

  private List<SimulatedCommit> commitsOf(MergeMethod method, Instant at, User who) {
    List<SimulatedCommit> merged = new ArrayList<>();
    switch (method) {
      case MERGE -> {
        merged.addAll(commits);
        merged.add(repository.commit(who, at, files()).message("Merge pull request #" + number()));
      }
      case SQUASH -> merged.add(repository.commit(author, at, files()).message(squashMessage()));
      case REBASE ->
          commits.forEach(commit -> merged.add(commit.copy(repository.organisation.nextSha())));
    }
    return merged;
  }
}
