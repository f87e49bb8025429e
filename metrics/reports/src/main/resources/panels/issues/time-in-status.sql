-- title: Time in status
-- order: 530
-- chart: bar
-- unit: time
-- about: The median time that issues spent in a status. A stay counts once the issue has left the status. Statuses that mean "done" are left out.
-- explains: time-in-status
SELECT
    from_name AS status,
    quantileExactInclusive(0.5)(from_seconds) AS median_seconds
FROM v_issue_transitions
WHERE org = {org:String} AND field = 'status' AND ifNull(from_category <> 'done', true)
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND (({repo_id:UInt64} = 0 AND {service:String} = '') OR (source, id) IN (
        SELECT source, id FROM v_issues
        WHERE org = {org:String} AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
            AND ({service:String} = '' OR (source, repo_id) IN (
                SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))))
GROUP BY status
ORDER BY median_seconds DESC, status
