-- title: Pull requests
-- unit: number
-- total: sum
-- about: Pull requests that were opened, merged, or closed without a merge. Bots, promotions and backports do not count.
SELECT
    if({series:String} IN ('', 'opened'), created_at, assumeNotNull(closed_at)) AS at,
    concat(repo_name, '#', toString(number)) AS object,
    title,
    toNullable(toFloat64(1)) AS value,
    author_kind <> 'bot' AND NOT only_moves_changes AS counted,
    multiIf(counted, '', author_kind = 'bot', 'bot', assumeNotNull(r.why_not)) AS why_not,
    concat('change:', change_key) AS link,
    url,
    concat('pull_request:', toString(id)) AS entity_id
FROM v_pull_requests AS r
WHERE org = {org:String} AND ({series:String} IN ('', 'opened') OR startsWith({series:String}, state))
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
