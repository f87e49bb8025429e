-- When each organisation's history begins. Duplicate rows do not change a minimum, so it needs no FINAL.
CREATE VIEW ${database}.internal_first_events
(
    org  LowCardinality(String) COMMENT 'organisation',
    hour DateTime64(3, 'UTC') COMMENT 'start of the hour of its first event'
) AS
SELECT org, min(counted.hour) AS hour FROM ${database}.events_by_hour AS counted
WHERE NOT startsWith(source, 'custom-') -- custom sources feed no metric
GROUP BY org;
