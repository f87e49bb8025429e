-- Two values for every cell (org, source, person, hour, metric): one recounted from the payloads, and the stored one as
-- v_employee_metrics_hourly shows it. A cell that one side lacks is 0 there.
--
-- A cell is unverified, and not compared, if one of its events cannot be recounted: the payload is NULL or not readable,
-- the provider has no recount, or the event lies beyond the audited offsets, so the job may not have added it yet.
SELECT
    org,
    source,
    person_id,
    hour,
    metric,
    sum(amounts.1) AS recounted,
    sum(amounts.2) AS stored,
    max(amounts.3) AS unverified
FROM
(
    SELECT org, source, person_id, hour, metric, (amount, toInt64(0), ${beyond_range}) AS amounts
    FROM (${recount})

    UNION ALL

    SELECT org, source, person_id, hour, cell.1 AS metric, (toInt64(0), cell.2, 0) AS amounts
    FROM v_employee_metrics_hourly
    ARRAY JOIN [
        ('pr_opened', pr_opened),
        ('pr_merged', pr_merged),
        ('pr_closed_unmerged', pr_closed_unmerged),
        ('reviews', reviews),
        ('review_comments', review_comments),
        ('review_latency_ms', review_latency_ms),
        ('review_latency_count', review_latency_count),
        ('issues_created', issues_created),
        ('issues_resolved', issues_resolved)] AS cell
    WHERE ${near_hour} AND ${hour_is_compared}

    UNION ALL

    SELECT
        org,
        source,
        person_id,
        toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC') AS hour,
        metric,
        (toInt64(0), toInt64(0), 1) AS amounts
    FROM (${credited_payloads})
    ARRAY JOIN mapKeys(contributions) AS metric
    WHERE person_id <> '' AND (NOT readable OR ${beyond_range} OR source NOT IN {recounted_sources:Array(String)})
)
GROUP BY org, source, person_id, hour, metric
HAVING recounted <> 0 OR stored <> 0 OR unverified
