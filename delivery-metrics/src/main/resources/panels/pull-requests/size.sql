-- title: Size of pull requests
-- order: 270
-- chart: table
-- about: Merged pull requests by the number of changed lines. The times are medians. Bots, promotions and backports are left out.
-- explains: time-to-merge
SELECT
    ['up to 10', '11 to 100', '101 to 500', '501 to 1000', 'over 1000', 'unknown'][size] AS changed_lines,
    count() AS pull_requests,
    quantileExactInclusiveIf(0.5)(pickup_working_seconds, first_review_at IS NOT NULL) AS wait_for_the_first_review_working_seconds,
    quantileExactInclusive(0.5)(pickup_working_seconds + review_working_seconds) AS time_to_merge_working_seconds,
    avgOrNullIf(first_review_at IS NULL AND reviews = 0, ready_at IS NOT NULL) AS without_review_share
FROM
(
    SELECT *, additions + deletions AS lines,
        ifNull(1 + (lines > 10) + (lines > 100) + (lines > 500) + (lines > 1000), 6) AS size
    FROM v_pull_requests
    WHERE org = {org:String} AND author_kind <> 'bot' AND NOT only_moves_changes
        AND merged_at >= {from:DateTime64(3, 'UTC')} AND merged_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
)
GROUP BY size
ORDER BY size
