-- The number of events by type and hour. It has no delay.
CREATE VIEW ${database}.v_events_by_hour
(
    org              LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source           LowCardinality(String) COMMENT 'provider, such as github or jira',
    event_type       LowCardinality(String) COMMENT 'event type as the provider names it, such as pull_request',
    hour             DateTime64(3, 'UTC') COMMENT 'start of the hour of event_time',
    events           UInt64 COMMENT 'number of events, each counted once',
    payload_size_avg Nullable(Float64) COMMENT 'average size of a request body in bytes; NULL if no event has one'
) AS
SELECT
    org,
    source,
    event_type,
    hour,
    sum(b.events) AS events,
    ifNotFinite(avgMerge(b.payload_size_avg), NULL) AS payload_size_avg
FROM
(
    SELECT * FROM ${database}.events_by_hour FINAL
) AS b
GROUP BY org, source, event_type, hour;
