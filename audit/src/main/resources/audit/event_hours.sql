-- Compares each cell (org, source, event type, hour) of events_by_hour with a recount of the events, over some insert blocks.
-- A cell that one side lacks has 0 events and no average there.
SELECT
    count() AS cells,
    0 AS unverified_cells,
    countIf(differs) AS differing_cells,
    groupArraySortedIf({limit:UInt32})(
        format('{} {} {} {}: the rows say {} events of {} bytes on average, the view says {} of {}',
            formatDateTime(hour, '%Y-%m-%dT%H:%iZ', 'UTC'), org, source, event_type,
            toString(recounted), ifNull(toString(recounted_size), 'no'),
            toString(stored), ifNull(toString(stored_size), 'no')),
        differs) AS examples,
    groupUniqArrayIf(hour, differs) AS differing_hours
FROM
(
    SELECT org, source, event_type, hour, sum(counted_events) AS recounted, sum(view_events) AS stored,
        max(counted_size) AS recounted_size, max(view_size) AS stored_size,
        recounted <> stored OR recounted_size IS DISTINCT FROM stored_size AS differs
    FROM
    (
        SELECT org, source, event_type, ${event_hour} AS hour, count() AS counted_events, toUInt64(0) AS view_events,
            -- The view divides the same two integers, so equal averages are equal to the last digit.
            sum(payload_size) / nullIf(countIf(payload_size > 0), 0) AS counted_size,
            CAST(NULL, 'Nullable(Float64)') AS view_size,
            max(${in_range}) AS changed
        FROM ${events} AND ${in_hours} AND ${blocks}
        GROUP BY org, source, event_type, hour

        UNION ALL

        SELECT org, source, event_type, hour, 0, sum(events), NULL, ifNotFinite(avgMerge(payload_size_avg), NULL), 0
        FROM events_by_hour FINAL
        WHERE ${in_hours} AND ${blocks}
        GROUP BY org, source, event_type, hour
    )
    GROUP BY org, source, event_type, hour
    HAVING max(changed) OR {is_full:Bool}
)
