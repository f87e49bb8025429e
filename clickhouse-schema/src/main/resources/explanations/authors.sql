-- title: Merged pull requests
-- unit: number
-- total: sum
-- about: Merged pull requests by the kind of their author: humans, agents or bots.
SELECT
    assumeNotNull(merged_at) AS at,
    concat(repo_name, '#', toString(number)) AS object,
    title,
    toNullable(toFloat64(1)) AS value,
    true AS counted,
    '' AS why_not,
    url AS link,
    concat('pull_request:', toString(id)) AS entity_id
FROM v_pull_requests
WHERE org = {org:String} AND merged_at IS NOT NULL AND ({series:String} = '' OR {series:String} = concat(author_kind, 's'))
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(teams, {team:String}))
