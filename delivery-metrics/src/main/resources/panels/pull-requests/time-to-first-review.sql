-- title: Wait for the first review
-- order: 220
-- chart: line
-- unit: time
-- about: Working hours from ready for review to the first review. A review or a comment by another human ends the wait. Pull requests without either are left out. The catalog's working_hours say which hours count.
-- explains: time-to-first-review
SELECT p.period_start AS period_start, median_working_seconds, p90_working_seconds
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, first_review_at, {tz:String})) AS period_start,
        quantileExactInclusive(0.5)(pickup_working_seconds) AS median_working_seconds,
        quantileExactInclusive(0.9)(pickup_working_seconds) AS p90_working_seconds
    FROM v_pull_requests
    WHERE org = {org:String} AND author_kind <> 'bot' AND NOT only_moves_changes
        AND first_review_at >= {from:DateTime64(3, 'UTC')} AND first_review_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
