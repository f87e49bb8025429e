{{ config(materialized='view') }}
SELECT org, source, toDate(event_time) AS day, count() AS events
FROM {{ source('hookline', 'v_events') }}
GROUP BY org, source, day
