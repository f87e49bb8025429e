-- title: Time in status
-- order: 530
-- chart: bar
-- unit: time
-- about: The median time that issues spent in a status. An issue's stays are added up, and count when it last left the status. Statuses that mean "done" are left out. So are epics, sub-tasks, duplicates, dropped work, and stays whose start was not seen.
-- explains: time-in-status
SELECT status, quantileExactInclusive(0.5)(total_seconds) AS median_seconds
FROM
(
    SELECT from_name AS status, sum(stay_seconds) AS total_seconds
    FROM v_issue_transitions
    WHERE org = {org:String} AND field = 'status' AND ifNull(from_category <> 'done', true)
        AND at < {to:DateTime64(3, 'UTC')}
        AND (source, id) IN (
            SELECT source, id FROM v_issues
            WHERE org = {org:String} AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
                -- An optimization that avoids grouping older issues.
                AND id IN (SELECT id FROM v_issue_transitions WHERE org = {org:String} AND at >= {from:DateTime64(3, 'UTC')})
                AND is_work
                AND ({service:String} = '' OR (source, repo_id) IN (
                    SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String})))
    GROUP BY source, id, status
    HAVING count(stay_seconds) = count() AND max(at) >= {from:DateTime64(3, 'UTC')}
)
GROUP BY status
ORDER BY median_seconds DESC, status
