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
 * @param field {@code status} or {@code resolution}
 * @param fromId old value (its id in Jira); null if there was none
 * @param toId new value (its id in Jira); null if there is none
 * @param fromName name of the old value
 * @param toName name of the new value
 * @param fromCategory category of the old status: {@code new}, {@code indeterminate} (in progress)
 *     or {@code done}; null if unknown
 * @param toCategory category of the new status
 * @param fromSeconds the same as {@code staySeconds}, but 0 instead of null
 * @param staySeconds how long the issue had the old value; null if it is unknown when that value
 *     was set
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
