package dev.hookline.provider.jira;

import static dev.hookline.provider.EventTimeRule.ANY;
import static dev.hookline.provider.EventTimeRule.rule;

import dev.hookline.provider.EventTimeTable;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The event time fields of Jira events. Every event has {@code timestamp}, the time it was sent.
 * Some also have the time of the action.
 */
public final class JiraEventTimes {

  /**
   * The condition in {@link #TABLE} for a {@code jira:issue_updated} event that resolves the issue.
   */
  static final String RESOLVED = "resolved";

  private static final String TIMESTAMP = "timestamp";

  /** The event time rule for each event type. Numeric timestamps are in milliseconds. */
  public static final EventTimeTable TABLE =
      new EventTimeTable(
          ChronoUnit.MILLIS,
          List.of(
              rule("jira:issue_created", ANY, "issue.fields.created", TIMESTAMP),
              rule("jira:issue_updated", RESOLVED, "issue.fields.resolutiondate", TIMESTAMP),
              rule("jira:issue_updated", ANY, TIMESTAMP),
              rule("comment_created", ANY, "comment.created", TIMESTAMP),
              rule("comment_updated", ANY, "comment.updated", TIMESTAMP),
              rule("worklog_created", ANY, "worklog.created", TIMESTAMP),
              rule("worklog_updated", ANY, "worklog.updated", TIMESTAMP),
              rule("attachment_created", ANY, "attachment.created", TIMESTAMP),
              rule(ANY, ANY, TIMESTAMP)));

  private JiraEventTimes() {}
}
