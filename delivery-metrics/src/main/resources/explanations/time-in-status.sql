-- title: Time in status
-- unit: seconds
-- total: median
-- about: How long issues were in a status before they last left it. An issue's stays are added up.
SELECT
    left_at AS at,
    issue_key AS object,
    concat(ifNull(from_name, ''), ' → ', ifNull(next_name, ''), ': ', issue.title) AS title,
    toFloat64(total_seconds) AS value,
    is_work AND is_unfinished AND total_seconds IS NOT NULL AS counted,
    multiIf(counted, '', NOT is_work, ifNull(reason, ''), NOT is_unfinished, 'was done', 'start not seen') AS why_not,
    concat('issue:', issue_key) AS link,
    url,
    concat('issue:', toString(id)) AS entity_id
FROM
(
    SELECT source, id, issue_key, from_name, max(at) AS left_at, argMax(to_name, at) AS next_name,
        if(count(stay_seconds) = count(), sum(stay_seconds), NULL) AS total_seconds,
        -- The category of Jira's first status is unknown until an issue returns to it.
        ifNull(from_category <> 'done', true) AS is_unfinished
    FROM v_issue_transitions
    WHERE org = {org:String} AND field = 'status' AND ({series:String} = '' OR from_name = {series:String})
        AND at < {to:DateTime64(3, 'UTC')}
    GROUP BY source, id, issue_key, from_name, is_unfinished
) AS stays
INNER JOIN
(
    SELECT source, id, repo_id, title, url, why_not AS reason,
        is_work
    FROM v_issues WHERE org = {org:String}
) AS issue USING (source, id)
WHERE left_at >= {from:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
