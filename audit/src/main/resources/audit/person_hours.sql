-- Compares each cell (org, source, person, hour, metric) of the hourly activity with the sum of its events' contributions.
-- For new records it reads the job's windows, because the view would read whole hours again to add the late events. These
-- then count on both sides.
--
-- A cell with an event beyond the audited offsets is unverified, because the job may not have added that event yet.
SELECT
    count() AS cells,
    countIf(unverified) AS unverified_cells,
    countIf(differs) AS differing_cells,
    groupArraySortedIf({limit:UInt32})(
        format('{} {} {} {} {}: the payloads say {}, the view says {}',
            formatDateTime(hour, '%Y-%m-%dT%H:%iZ', 'UTC'), org, source, person_id, metric,
            toString(recounted), toString(stored)),
        differs) AS examples,
    groupUniqArrayIf(hour, differs) AS differing_hours
FROM
(
    SELECT org, source, person_id, hour, metric, sum(amounts.1) AS recounted, sum(amounts.2) AS stored,
        max(amounts.3) AS unverified, NOT unverified AND recounted <> stored AS differs
    FROM
    (
        SELECT org, source, person_id, hour, metric, (amount, if(late AND {adds_late:Bool}, amount, 0), is_later) AS amounts
        FROM
        (
            SELECT org, source, person_id, ${event_hour} AS hour, contributions, late, ${later} AS is_later
            FROM normalized_events FINAL
            PREWHERE person_id <> '' AND ${in_hours} AND ${is_changed}
        )
        ARRAY JOIN mapKeys(contributions) AS metric, mapValues(contributions) AS amount

        UNION ALL

        SELECT org, source, person_id, hour, cell.1 AS metric, (toInt64(0), cell.2, 0) AS amounts
        FROM ${stored}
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
        WHERE ${in_hours} AND ${is_changed}
    )
    GROUP BY org, source, person_id, hour, metric
    HAVING recounted <> 0 OR stored <> 0 OR unverified
)
