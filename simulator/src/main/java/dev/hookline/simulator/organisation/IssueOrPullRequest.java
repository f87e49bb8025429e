package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The base class of simulated GitHub issues and pull requests, which both have a number, a title,
 * labels and comments.
 */
public abstract sealed class IssueOrPullRequest permits SimulatedIssue, SimulatedPullRequest {

  final SimulatedRepository repository;
  final long issueId;
  final User author;
  String title;

  private final long number;
  private final Instant createdAt;
  private final List<Json> labels = new ArrayList<>();
  private @Nullable Json assignee;
  private Instant updatedAt;
  private @Nullable Instant closedAt;
  private int comments;

  IssueOrPullRequest(SimulatedRepository repository, User author, Instant at, String title) {
    this.repository = repository;
    this.issueId = repository.organisation.nextId();
    this.number = repository.nextNumber();
    this.author = author;
    this.createdAt = at;
    this.updatedAt = at;
    this.title = title;
  }

  public long number() {
    return number;
  }

  public abstract String url();

  /** Writes a comment. The event is {@code issue_comment}, even for a pull request. */
  public void comment(User who, Instant at) {
    touch(at);
    comments++;
    long id = repository.organisation.nextId();
    Json comment =
        Json.of("id", id, "html_url", url() + "#issuecomment-" + id, "user", who.json())
            .put("created_at", at, "updated_at", at, "body", "Looks plausible.");
    Json body = Json.of("action", "created", "issue", issueJson(), "comment", comment);
    repository.send("issue_comment", at, who, body);
  }

  /** Closes the issue, or closes the pull request without merging it. */
  public void close(User who, Instant at) {
    requireOpen();
    closedAt = at;
    change(who, at, "closed");
  }

  public void reopen(User who, Instant at) {
    if (isOpen()) {
      throw new IllegalStateException(url() + " is open");
    }
    closedAt = null;
    change(who, at, "reopened");
  }

  public void edit(User who, Instant at, String newTitle) {
    Json changes = Json.of("title", Json.of("from", title));
    title = newTitle;
    change(who, at, "edited", "changes", changes);
  }

  public void label(User who, Instant at, String label) {
    change(who, at, "labeled", "label", addLabel(label));
  }

  /**
   * Adds a label that shows from the next webhook on. It sends no webhook and takes no id, so all
   * later webhooks keep their ids.
   */
  public void labelSilently(String label) {
    labels.add(
        Json.of("id", Integer.toUnsignedLong(label.hashCode()), "name", label, "color", "d73a4a"));
  }

  /** Replaces the assignee. */
  public void assign(User who, Instant at, User to) {
    assignee = to.json();
    change(who, at, "assigned", "assignee", assignee);
  }

  /** Sends the webhook for an action, after adding the object's current state to the body. */
  abstract void send(User who, Instant at, Json body);

  /**
   * Returns this object as it appears in the {@code issue} field of an {@code issue_comment}
   * webhook.
   */
  abstract Json issueJson();

  final void change(User who, Instant at, String action, Object... fields) {
    touch(at);
    send(who, at, Json.of("action", action).put(fields));
  }

  /** Sets {@code updated_at}, and fails if the time is before the previous update. */
  final void touch(Instant at) {
    if (at.isBefore(updatedAt)) {
      throw new IllegalArgumentException(
          url() + " was changed at " + updatedAt + " and cannot change at " + at + " again");
    }
    updatedAt = at;
  }

  final Json addLabel(String label) {
    Json json = Json.of("id", repository.organisation.nextId(), "name", label, "color", "d73a4a");
    labels.add(json);
    return json;
  }

  final void requireOpen() {
    if (!isOpen()) {
      throw new IllegalStateException(url() + " is closed");
    }
  }

  final boolean isOpen() {
    return closedAt == null;
  }

  /** Returns the fields that issues and pull requests share. */
  final Json common(long id) {
    return Json.of("id", id, "number", number, "html_url", url(), "title", title)
        .put("user", author.json(), "state", isOpen() ? "open" : "closed", "labels", labels)
        .put("assignee", assignee, "comments", comments)
        .put("assignees", assignee == null ? List.of() : List.of(assignee))
        .put("created_at", createdAt, "updated_at", updatedAt, "closed_at", closedAt);
  }
}
