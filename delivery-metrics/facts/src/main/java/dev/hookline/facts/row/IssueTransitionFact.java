package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change of an issue's status or resolution: a row of {@code fact_issue_transitions}.
 *
 * @param source provider, such as github or jira
 * @param issueKey such as acme/shop#12 or SHOP-12
 * @param id the provider's id of the issue
 * @param at when it changed
 * @param field status or resolution
 * @param fromId value before; Jira: its id; null if there was none
 * @param toId value after; Jira: its id; null if there is none
 * @param fromName name of the value before
 * @param toName name of the value after
 * @param fromCategory category of the status before: new, indeterminate (in progress) or done; null
 *     if unknown
 * @param toCategory category of the status after
 * @param fromSeconds staySeconds, but 0 if the start was not seen
 * @param staySeconds how long the issue had the previous value; null if the start was not seen
 */
public record IssueTransitionFact(
    String org,
    String source,
    String issueKey,
    long id,
    Instant at,
    String field,
    @Nullable String fromId,
    @Nullable String toId,
    @Nullable String fromName,
    @Nullable String toName,
    @Nullable String fromCategory,
    @Nullable String toCategory,
    long fromSeconds,
    @Nullable Long staySeconds)
    implements Fact {}
