-- The late events, added up from normalized_events: the job does not change an hour that is over.
CREATE VIEW ${database}.internal_employee_late_hours DEFINER = hookline_auditor SQL SECURITY DEFINER AS
-- v_events.sql explains this line.
WITH rowNumberInBlock() AS no_predicate_rewrite
SELECT
    org,
    source,
    person_id,
    toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC') AS hour,
    sum(contributions['pr_opened'])            AS pr_opened,
    sum(contributions['pr_merged'])            AS pr_merged,
    sum(contributions['pr_closed_unmerged'])   AS pr_closed_unmerged,
    sum(contributions['reviews'])              AS reviews,
    sum(contributions['review_comments'])      AS review_comments,
    sum(contributions['review_latency_ms'])    AS review_latency_ms,
    sum(contributions['review_latency_count']) AS review_latency_count,
    sum(contributions['issues_created'])       AS issues_created,
    sum(contributions['issues_resolved'])      AS issues_resolved,
    count()                                    AS events
FROM ${database}.normalized_events FINAL
WHERE late = 1 AND person_id <> '' AND length(contributions) > 0
GROUP BY org, source, person_id, hour;
