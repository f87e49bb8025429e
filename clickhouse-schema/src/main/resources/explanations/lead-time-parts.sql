-- title: Average lead time
-- unit: seconds
-- total: mean
-- about: The lead time of changes, or one of its parts: coding, pickup, review or deploy.
SELECT
    assumeNotNull(coalesce(deployed_at, merged_at, closed_at, created_at)) AS at,
    concat(repo_name, '#', toString(number)) AS object,
    title,
    toFloat64(multiIf(
        {series:String} = 'coding', coding_seconds,
        {series:String} = 'pickup', pickup_seconds,
        {series:String} = 'review', review_seconds,
        {series:String} = 'deploy', deploy_seconds,
        lead_seconds)) AS value,
    r.counted AS counted,
    ifNull(r.why_not, '') AS why_not,
    url AS link,
    concat('pull_request:', toString(id)) AS entity_id
FROM v_pull_requests AS r
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(teams, {team:String}))
