-- title: Humans, agents and bots
-- order: 320
-- chart: table
-- about: Closed pull requests by kind of author: how many were merged, how large they are and how long reviews take.
SELECT
    author_kind AS author,
    count() AS closed,
    countIf(state = 'merged') / closed AS merged_share,
    quantileExactInclusive(0.5)(additions + deletions) AS changed_lines,
    quantileExactInclusiveIf(0.5)(pickup_seconds, first_review_at IS NOT NULL) AS time_to_first_review_seconds,
    quantileExactInclusive(0.5)(pickup_seconds + review_seconds) AS time_to_merge_seconds
FROM v_pull_requests
WHERE org = {org:String}
    AND closed_at >= {from:DateTime64(3, 'UTC')} AND closed_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(teams, {team:String}))
GROUP BY author_kind
ORDER BY closed DESC, author
