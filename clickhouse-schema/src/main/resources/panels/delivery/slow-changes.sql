-- title: Slowest changes
-- order: 150
-- chart: table
-- about: The deployed pull requests with the longest lead time, and where the time went. Without a review, pickup lasts until the merge.
-- explains: lead-time
SELECT
    concat(repo_name, '#', toString(number)) AS pull_request,
    title,
    lead_seconds,
    coding_seconds,
    pickup_seconds,
    review_seconds,
    deploy_seconds,
    url
FROM v_pull_requests
WHERE org = {org:String} AND counted
    AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(teams, {team:String}))
ORDER BY lead_seconds DESC, pull_request
LIMIT 20
