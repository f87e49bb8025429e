-- Two values for every cell (org, source, event type, hour): one recounted from the events, and one from v_events_by_hour.
-- A cell that one side lacks has 0 events and no average there.
--
-- A cell with an event beyond the audited offsets is unverified, and not compared: the event may be in the table and not
-- yet in the view.
SELECT
    org,
    source,
    event_type,
    hour,
    sum(counted_events) AS recounted,
    sum(view_events) AS stored,
    max(counted_size) AS recounted_size,
    max(view_size) AS stored_size,
    max(beyond) AS unverified
FROM
(
    SELECT
        org,
        source,
        event_type,
        toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC') AS hour,
        count() AS counted_events,
        toUInt64(0) AS view_events,
        -- The view divides the same two integers, so equal averages are equal to the last digit.
        sum(payload_size) / nullIf(countIf(payload_size > 0), 0) AS counted_size,
        CAST(NULL, 'Nullable(Float64)') AS view_size,
        max(${beyond_range}) AS beyond,
        max(${in_range}) AS changed
    FROM normalized_events FINAL -- v_events would hide the index by_hour
    WHERE ${near_event_time}
    GROUP BY org, source, event_type, hour

    UNION ALL

    SELECT org, source, event_type, hour, 0, events, NULL, payload_size_avg, 0, 0
    FROM v_events_by_hour
    WHERE ${near_hour}
)
GROUP BY org, source, event_type, hour
HAVING max(changed) OR NOT {partial:Bool}
