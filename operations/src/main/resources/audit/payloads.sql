-- The events with their JSON, and whether ClickHouse can parse it. Events for which the job's settings turned the hourly
-- activity off are left out.
SELECT *, isValidJSON(body) AS readable
FROM
(
    SELECT
        * EXCEPT (payload),
        ifNull(payload, '') AS json,
        -- An unpaired surrogate is legal JSON, but ClickHouse refuses the whole body for it. Only labels can contain one,
        -- and no metric depends on a label, so it can be replaced.
        if(isValidJSON(json), json, replaceRegexpAll(json, '\\\\u[dD][89a-fA-F][0-9a-fA-F]{2}', '\\\\ufffd')) AS body
    FROM normalized_events FINAL
    PREWHERE ${near_event_time} AND (${recounted_events}) -- with WHERE, FINAL would read the payloads of all other events too
)
WHERE hourly_off = 0
