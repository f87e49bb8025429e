-- title: Stored events
-- order: 610
-- chart: bar
-- unit: events
-- about: This organisation's events, by when they happened. Each is counted once. An event from before this range is not shown here, even if it has just arrived; see Sources.
SELECT p.period_start AS period_start, e.events AS events
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT period_start, sum(events) AS events
    FROM internal_event_counts(org = {org:String}, period = {period:String}, tz = {tz:String},
        `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
    GROUP BY period_start
) AS e ON p.period_start = e.period_start
ORDER BY period_start
