{{ config(materialized='table') }}
SELECT org, day, if(owners.owner = '', 'nobody', owners.owner) AS owner, sum(daily.events) AS events
FROM {{ ref('daily_events') }} AS daily
LEFT JOIN {{ ref('source_owners') }} AS owners ON owners.source = daily.source
GROUP BY org, day, owner
