-- title: Merged without review
-- order: 260
-- chart: line
-- unit: share of merged pull requests
-- about: The share of merges that no other human looked at. A review or a comment before the merge counts. Pull requests of bots are left out.
-- explains: merged-without-review
SELECT p.period_start AS period_start, without_review_share
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, merged_at, {tz:String})) AS period_start,
        toNullable(countIf(first_review_at IS NULL AND reviews = 0) / count()) AS without_review_share
    FROM v_pull_requests
    WHERE org = {org:String} AND author_kind <> 'bot'
        AND merged_at >= {from:DateTime64(3, 'UTC')} AND merged_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
