-- The hourly activity per person. It is internal_employee_windows plus internal_employee_late_hours.
CREATE VIEW ${database}.v_employee_metrics_hourly
(
    org                   LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source                LowCardinality(String) COMMENT 'provider, such as github or jira',
    person_id             String COMMENT 'the provider''s id of the account; v_accounts has its name',
    hour                  DateTime64(3, 'UTC') COMMENT 'start of the hour in which the events happened',
    pr_opened             Int64 COMMENT 'number of pull requests that the account opened',
    pr_merged             Int64 COMMENT 'number of its pull requests that were merged',
    pr_closed_unmerged    Int64 COMMENT 'number of its pull requests that were closed without a merge',
    reviews               Int64 COMMENT 'number of reviews that it submitted',
    review_comments       Int64 COMMENT 'number of its comments on the code of a pull request',
    review_latency_ms     Int64 COMMENT 'sum over the measured reviews: ms from opening the pull request to the review',
    review_latency_count  Int64 COMMENT 'number of measured reviews; divide the sums to get the average of several hours',
    issues_created        Int64 COMMENT 'number of issues that it created',
    issues_resolved       Int64 COMMENT 'number of issues closed (GitHub) or resolved (Jira)',
    events                UInt64 COMMENT 'number of events that this row adds up, including late events',
    review_latency_avg_ms Nullable(Float64) COMMENT 'average ms from opening a pull request to the review; NULL if no review was measured'
) AS
SELECT
    org,
    source,
    person_id,
    hour,
    sum(h.pr_opened)            AS pr_opened,
    sum(h.pr_merged)            AS pr_merged,
    sum(h.pr_closed_unmerged)   AS pr_closed_unmerged,
    sum(h.reviews)              AS reviews,
    sum(h.review_comments)      AS review_comments,
    sum(h.review_latency_ms)    AS review_latency_ms,
    sum(h.review_latency_count) AS review_latency_count,
    sum(h.issues_created)       AS issues_created,
    sum(h.issues_resolved)      AS issues_resolved,
    sum(h.events)               AS events,
    sum(h.review_latency_ms) / nullIf(sum(h.review_latency_count), 0) AS review_latency_avg_ms
FROM
(
    SELECT * EXCEPT (ingest_block, version) FROM ${database}.internal_employee_windows
    UNION ALL
    SELECT * FROM ${database}.internal_employee_late_hours
) AS h
GROUP BY org, source, person_id, hour;
