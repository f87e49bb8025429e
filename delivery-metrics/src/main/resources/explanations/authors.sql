-- title: Merged pull requests
-- unit: number
-- total: sum
-- about: Merged pull requests by the kind of their author: humans, assisted, agents or bots. Assisted ones are by humans, with a commit message that names an AI assistant.
SELECT
    assumeNotNull(merged_at) AS at,
    concat(repo_name, '#', toString(number)) AS object,
    title,
    toNullable(toFloat64(1)) AS value,
    NOT only_moves_changes AS counted,
    if(counted, '', assumeNotNull(r.why_not)) AS why_not,
    concat('change:', change_key) AS link,
    url,
    concat('pull_request:', toString(id)) AS entity_id
FROM v_pull_requests AS r
WHERE org = {org:String} AND merged_at IS NOT NULL
    AND ({series:String} = '' OR {series:String} = multiIf(author_kind <> 'human', concat(author_kind, 's'), assistant IS NULL, 'humans', 'assisted'))
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
