-- title: Pull requests at a glance
-- order: 200
-- chart: value
-- about: Bots, promotions and backports are left out. A pull request that was ready before its first event counts only as merged. Each number is compared with the previous period. A review or a comment by another human before the merge counts as a review. Working time counts only the catalog's working_hours; by default, all but weekends. A difference between two periods may be chance. A faded bar is a period that has not ended.
WITH ready_at IS NOT NULL AS is_seen,
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS first_day
SELECT
    -- The span 'earlier' only shows that there is data from before the previous period. Its numbers are incomplete.
    if(grouping(first_day) = 0, 'period', ['total', 'before', 'earlier'][age + 1]) AS span,
    multiIf(span = 'period', first_day, age = 0, toDate({from:DateTime64(3, 'UTC')}, {tz:String}), age = 1, toDate({before:DateTime64(3, 'UTC')}, {tz:String}), NULL) AS period_start,
    ('Merged pull requests', 'pull-requests:merged', '', countIf(is_merge)) AS merged,
    ('Wait for the first review', 'time-to-first-review', 'pull request',
        quantileExactInclusiveIf(0.5)(pickup_working_seconds, NOT is_merge), countIf(NOT is_merge AND is_seen)) AS first_review_working_seconds,
    ('Time to merge', 'time-to-merge', 'pull request',
        quantileExactInclusiveIf(0.5)(pickup_working_seconds + review_working_seconds, is_merge), countIf(is_merge AND is_seen)) AS merge_working_seconds,
    ('Merged without review', 'merged-without-review', 'pull request',
        avgOrNullIf(first_review_at IS NULL AND reviews = 0, is_merge AND is_seen), countIf(is_merge AND is_seen)) AS without_review_share
FROM v_pull_requests
ARRAY JOIN [merged_at, first_review_at] AS at, [true, false] AS is_merge
WHERE org = {org:String} AND author_kind <> 'bot' AND NOT only_moves_changes
    AND at < {to:DateTime64(3, 'UTC')} AND (is_seen OR age < 2)
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
GROUP BY GROUPING SETS ((age), (age, first_day))
HAVING age = 0 OR span <> 'period'
ORDER BY age, span DESC, period_start
