-- Counts each insert block into events_by_hour, whose migration explains why a repeated insert counts once.
CREATE MATERIALIZED VIEW ${database}.fill_events_by_hour
TO ${database}.events_by_hour AS
SELECT
    org,
    source,
    event_type,
    toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC') AS hour,
    ingest_block,
    count() AS events,
    -- The state of no payload is empty and changes no average. A 0 would.
    avgStateIf(payload_size, payload_size > 0) AS payload_size_avg
FROM ${database}.normalized_events
GROUP BY org, source, event_type, hour, ingest_block;
