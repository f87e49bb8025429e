package dev.hookline.model;

import java.time.Instant;

/**
 * A change of the status, the resolution or the epic link of an issue.
 *
 * @param repoId id of the repository or project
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
   * The {@code field} of a row that records a new issue's first status and its category, rather
   * than a change.
   */
  public static final String INITIAL_STATUS = "initial_status";

  /**
   * The {@code field} of a change of Jira Data Center's Epic Link, where the old and new names are
   * issue keys. The link is read from the changelog, because the issue itself has it in a custom
   * field whose id differs between servers.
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

  /** Returns the transition from open to closed, for an issue that has no other statuses. */
  public static IssueTransition closed(Issue issue, Instant at) {
    return ofStatus(issue, at, "open", "closed", "done");
  }

  /** Returns the transition from closed to open, for an issue that has no other statuses. */
  public static IssueTransition reopened(Issue issue, Instant at) {
    return ofStatus(issue, at, "closed", "open", "new");
  }

  private static IssueTransition ofStatus(
      Issue issue, Instant at, String from, String to, String category) {
    return new IssueTransition(
        issue.origin(), issue.repoId(), issue.id(), at, "status", from, to, from, to, category);
  }
}
