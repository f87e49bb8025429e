-- PagerDuty's incidents. V010 explains the route.
CREATE TABLE IF NOT EXISTS ${database}.routed_pagerduty AS ${database}.normalized_events ENGINE = Null;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_routed_pagerduty TO ${database}.routed_pagerduty AS
SELECT * FROM ${database}.normalized_events
WHERE source = 'pagerduty';

-- Events about notes and responders do not carry the incident, and have no number.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_service_incidents_pagerduty TO ${database}.service_incidents AS
WITH
    JSONExtract(ifNull(payload, ''), 'event', 'data', 'Tuple(
        number UInt64, title String, status String, created_at String, html_url String,
        service Tuple(summary String))') AS incident,
    event_type = 'incident.resolved' AS resolved
SELECT
    org,
    source,
    (incident).number AS id,
    (incident).service.summary AS service,
    leftUTF8((incident).title, 300) AS title,
    ifNull(parseDateTime64BestEffortOrNull(extract((incident).created_at, '^20[0-9][0-9]-.*'), 3, 'UTC'), payload_time) AS created_at,
    if(resolved, payload_time, NULL) AS resolved_at,
    (incident).html_url AS url,
    toUInt64(toUnixTimestamp64Milli(payload_time)) * 4194304 + resolved * 524288 + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_pagerduty
WHERE source = 'pagerduty' AND payload_time > 0 AND id > 0
    -- Only the event has the time of the resolution, so a later change must not replace its row.
    AND (resolved OR (incident).status <> 'resolved');
