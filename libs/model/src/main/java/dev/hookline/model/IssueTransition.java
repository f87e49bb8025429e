package dev.hookline.model;

import java.time.Instant;

/**
 * A change of the status or the resolution of an issue.
 *
 * @param repoId repository or project
 * @param issueId issue
 * @param at when it changed
 * @param field status, resolution or {@link #INITIAL_STATUS}
 * @param fromId id of the value before
 * @param toId id of the value after
 * @param fromName name of the value before
 * @param toName name of the value after
 * @param toCategory category of the issue afterwards
 */
public record IssueTransition(
    Origin origin,
    long repoId,
    long issueId,
    Instant at,
    String field,
    String fromId,
    String toId,
    String fromName,
    String toName,
    String toCategory)
    implements ModelObject {

  /** The field of a row that is no change. It names the category of a new issue's status. */
  public static final String INITIAL_STATUS = "initial_status";

  public IssueTransition {
    field = Limits.text(field);
    fromId = Limits.id(fromId);
    toId = Limits.id(toId);
    fromName = Limits.text(fromName);
    toName = Limits.text(toName);
    toCategory = Limits.text(toCategory);
  }

  /** Returns the closing of an issue whose only statuses are open and closed. */
  public static IssueTransition closed(Issue issue, Instant at) {
    return ofStatus(issue, at, "open", "closed", "done");
  }

  /** Returns the reopening of an issue whose only statuses are open and closed. */
  public static IssueTransition reopened(Issue issue, Instant at) {
    return ofStatus(issue, at, "closed", "open", "new");
  }

  private static IssueTransition ofStatus(
      Issue issue, Instant at, String from, String to, String category) {
    return new IssueTransition(
        issue.origin(), issue.repoId(), issue.id(), at, "status", from, to, from, to, category);
  }
}
