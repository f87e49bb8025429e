-- title: Time in status
-- unit: seconds
-- total: median
-- about: How long issues were in a status before they left it.
SELECT
    at,
    issue_key AS object,
    concat(ifNull(from_name, ''), ' → ', ifNull(to_name, ''), ': ', issue.title) AS title,
    toNullable(toFloat64(from_seconds)) AS value,
    -- The category of Jira's first status is unknown until an issue returns to it.
    ifNull(from_category <> 'done', true) AS counted,
    if(counted, '', 'was done') AS why_not,
    concat('issue:', issue_key) AS link,
    url,
    concat('issue:', toString(id)) AS entity_id
FROM v_issue_transitions
INNER JOIN (SELECT source, id, repo_id, title, url FROM v_issues WHERE org = {org:String}) AS issue USING (source, id)
WHERE org = {org:String} AND field = 'status' AND ({series:String} = '' OR from_name = {series:String})
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
