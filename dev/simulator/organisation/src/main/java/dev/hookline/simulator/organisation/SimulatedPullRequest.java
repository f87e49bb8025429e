package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A pull request at GitHub, from a branch of the same repository. */
public final class SimulatedPullRequest extends Conversation {

  public enum MergeMethod {
    /** The branch's commits and a merge commit. */
    MERGE,
    /** One new commit, authored at the merge. */
    SQUASH,
    /** A copy of each commit, with its author's time and a new id. */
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
      SimulatedRepository repository, User author, Instant at, Branch branch, boolean draft) {
    super(repository, author, at, branch.commits.get(0).message.split("\n", 2)[0]);
    this.description = branch.commits.get(0).message.substring(title.length()).strip();
    this.id = repository.organisation.nextId();
    this.branch = branch;
    this.commits = branch.commits;
    this.draft = draft;
    branch.pullRequest = this;
    setBase(SimulatedRepository.DEFAULT_BRANCH);
    change(author, at, "opened");
    // From now on GitHub shows the commit of a merge that it has only tried.
    mergeCommitSha = repository.organisation.nextSha();
  }

  /** The numeric id; the pull request's comments have an issue id instead. */
  public long id() {
    return id;
  }

  /** The commit of the merge on the base branch; of an unmerged one, a commit on no branch. */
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

  /** Sends the pull request to another base branch. */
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

  /** Dismisses a review, which keeps its time. */
  public void dismiss(User who, Instant at, Review review) {
    sendReview(who, at, "dismissed", review, "dismissed");
  }

  /** Comments on a line of the change. GitHub sends a review with the state commented as well. */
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

  /** Merges it, which also pushes to the base branch. */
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

  /** Called after a push to the branch. */
  void synchronize(User who, Instant at, String before) {
    if (isOpen()) {
      change(who, at, "synchronize", "before", before, "after", branch.head);
    }
  }

  @Override
  void send(User who, Instant at, Json body) {
    Json whole =
        json()
            .put("merged", mergedAt != null, "merged_by", mergedBy)
            .put("review_comments", reviewComments, "commits", commits.size())
            .put("additions", commits.stream().mapToInt(c -> c.additions).sum())
            .put("deletions", commits.stream().mapToInt(c -> c.deletions).sum())
            .put("changed_files", files().length);
    if (!description.isEmpty()) {
      whole.put("body", description);
    }
    repository.send("pull_request", at, who, body.put("number", number(), "pull_request", whole));
  }

  @Override
  Json issueJson() {
    Json links = Json.of("url", url(), "html_url", url(), "merged_at", mergedAt);
    return common(issueId).put("draft", draft, "pull_request", links);
  }

  /** The object within the events of reviews: without {@code merged} and without the sizes. */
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
    return commits.stream().flatMap(c -> c.files.stream()).distinct().toArray(String[]::new);
  }

  private List<SimulatedCommit> commitsOf(MergeMethod method, Instant at, User who) {
    List<SimulatedCommit> merged = new ArrayList<>();
    switch (method) {
      case MERGE -> {
        merged.addAll(commits);
        merged.add(repository.commit(who, at, files()).message("Merge pull request #" + number()));
      }
      case SQUASH ->
          merged.add(
              repository.commit(author, at, files()).message(title + " (#" + number() + ")"));
      case REBASE ->
          commits.forEach(commit -> merged.add(commit.copy(repository.organisation.nextSha())));
    }
    return merged;
  }
}
