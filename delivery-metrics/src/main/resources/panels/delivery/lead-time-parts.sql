-- title: Where changes wait
-- order: 130
-- chart: stacked
-- unit: time
-- about: The average lead time in calendar time, in four parts. The parts end when a change is ready for review, is first reviewed, is merged and is deployed. The chart shows averages because medians do not add up. Commits imported from git are left out, because their parts are not known. So are pull requests from before the connection.
-- explains: lead-time-parts
SELECT p.period_start AS period_start, coding_seconds, pickup_seconds, review_seconds, deploy_seconds
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, at, {tz:String})) AS period_start,
        avg(c.coding_seconds) AS coding_seconds,
        avg(c.pickup_seconds) AS pickup_seconds,
        avg(c.review_seconds) AS review_seconds,
        avg(c.deploy_seconds) AS deploy_seconds
    FROM internal_dora_changes(
        org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
        `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS c
    WHERE counted AND c.coding_seconds IS NOT NULL
    GROUP BY period_start
) AS c ON p.period_start = c.period_start
ORDER BY period_start
