package dev.hookline.model;

import java.time.Instant;

/**
 * A change of the status, the resolution or the epic link of an issue.
 *
 * @param repoId repository or project
 * @param issueId issue
 * @param at when it changed
 * @param field status, resolution, {@link #INITIAL_STATUS} or {@link #EPIC_LINK}
 * @param fromId id of the old value
 * @param toId id of the new value
 * @param fromName name of the old value
 * @param toName name of the new value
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
    implements RepositoryObject {
  /**
   * Marks a row that holds the first status of a new issue, with its category, instead of a change.
   */
  public static final String INITIAL_STATUS = "initial_status";

  /**
   * Marks a change of Jira Data Center's Epic Link, whose names are keys. The issue has the link in
   * a custom field with another id on each server, so only the changelog tells it.
   */
  public static final String EPIC_LINK = "epic_link";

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
