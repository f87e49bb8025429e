-- The number of events by type and hour, without delay.
CREATE VIEW ${database}.v_events_by_hour AS
SELECT
    org,
    source,
    event_type,
    hour,
    sum(b.events) AS events,
    -- NULL, not 0 or NaN, if no event has a payload
    ifNotFinite(avgMerge(b.payload_size_avg), NULL) AS payload_size_avg
FROM
(
    SELECT * FROM ${database}.events_by_hour FINAL
) AS b
GROUP BY org, source, event_type, hour;
