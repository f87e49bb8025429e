-- The events of each hour, for charts over years. v_events_by_hour has the same numbers without the delay, but reads a row
-- for each insert block.
CREATE MATERIALIZED VIEW ${database}.v_event_counts REFRESH EVERY 1 MINUTE
(
    org        LowCardinality(String) COMMENT 'organisation',
    source     LowCardinality(String) COMMENT 'provider, such as github or jira',
    event_type LowCardinality(String) COMMENT 'event type as the provider names it',
    hour       DateTime64(3, 'UTC') COMMENT 'start of the hour',
    events     UInt64 COMMENT 'number of events'
)
ENGINE = MergeTree ORDER BY (org, hour, source, event_type) EMPTY AS
SELECT org, source, event_type, hour, sum(counted.events) AS events
FROM (SELECT * FROM ${database}.events_by_hour FINAL) AS counted
GROUP BY org, source, event_type, hour;
