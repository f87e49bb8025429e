package dev.hookline.facts.row;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An issue: a row of {@code fact_issues}.
 *
 * @param source provider, such as github or jira
 * @param issueKey such as acme/shop#12 or SHOP-12
 * @param id the provider's id, as in the {@code entity_id} of events
 * @param repoId id of the GitHub repository or the Jira project
 * @param project GitHub: newest name of the repository; Jira: project key
 * @param type such as Bug; null if it has none
 * @param isBug whether its type or a label is in the catalog's {@code issues.bugs}
 * @param isSubtask whether it is a sub-task of another issue
 * @param isEpic whether it is an epic or a higher-level container of issues
 * @param parentKey its epic, or the issue that it is a part of; null if none is known
 * @param parentTitle Jira: title of that parent; null if the issue's events do not have it
 * @param priority such as High; null if it has none
 * @param status GitHub: {@code open} or {@code closed}; Jira: name of the status
 * @param category category of the status: {@code new}, {@code indeterminate} (in progress) or
 *     {@code done}
 * @param dueAt when it is due; GitHub: due date of its milestone
 * @param resolvedAt when it was last resolved; null while it is open, or if the time is unknown
 * @param reopenCount how often it was reopened
 * @param leadSeconds from its creation to its last resolution; null if it is open, or {@code
 *     whyNot} is set
 * @param cycleSeconds total time in progress, until its last resolution; null if it has no lead
 *     time, was never in progress, or that time is not known
 * @param assigneeId account that it is assigned to; null if there is none
 * @param namedDeployment deployment that its text names, as in {@code deployment: 123}
 * @param url its page
 * @param whyNot why the issue metrics leave it out; null if it counts
 */
public record IssueFact(
    String org,
    String source,
    String issueKey,
    long id,
    long repoId,
    String project,
    String title,
    @Nullable String type,
    boolean isBug,
    boolean isSubtask,
    boolean isEpic,
    @Nullable String parentKey,
    @Nullable String parentTitle,
    @Nullable String priority,
    String status,
    String category,
    List<String> labels,
    Instant createdAt,
    @Nullable Instant dueAt,
    @Nullable Instant resolvedAt,
    long reopenCount,
    @Nullable Long leadSeconds,
    @Nullable Long cycleSeconds,
    @Nullable String assigneeId,
    @Nullable String namedDeployment,
    String url,
    @Nullable String whyNot)
    implements Fact {}
