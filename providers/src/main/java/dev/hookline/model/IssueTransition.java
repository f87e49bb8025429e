package dev.hookline.model;

import java.time.Instant;

/**
 * A change of one field of an issue: its status, its resolution, or the epic that it belongs to.
 *
 * @param repoId id of the repository or project
 * @param at when it changed
 * @param field which field changed: {@code status}, {@code resolution}, {@link #INITIAL_STATUS} or
 *     {@link #EPIC_LINK}
 * @param fromId id of the old value
 * @param toId id of the new value
 * @param fromName name of the old value
 * @param toName name of the new value
 * @param toCategory the issue's status category after the change, such as {@code done}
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
  /** The value of {@code field} for a row that holds an issue's status at its creation. */
  public static final String INITIAL_STATUS = "initial_status";

  /**
   * The value of {@code field} if an issue's epic changed in Jira Data Center. {@code fromName} and
   * {@code toName} are then the keys of the epics. The epic is read from Jira's changelog, because
   * the issue itself stores it in a custom field whose id differs between servers.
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

  /** Creates the transition that closes an issue, in a tracker that knows only open and closed. */
  public static IssueTransition closed(Issue issue, Instant at) {
    return ofStatus(issue, at, "open", "closed", "done");
  }

  /** Creates the transition that reopens an issue, in a tracker that knows only open and closed. */
  public static IssueTransition reopened(Issue issue, Instant at) {
    return ofStatus(issue, at, "closed", "open", "new");
  }

  private static IssueTransition ofStatus(
      Issue issue, Instant at, String from, String to, String category) {
    return new IssueTransition(
        issue.origin(), issue.repoId(), issue.id(), at, "status", from, to, from, to, category);
  }
}
