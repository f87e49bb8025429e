-- title: Time in status
-- order: 530
-- chart: bar
-- unit: time
-- about: How long issues were in a status before they left it. Half of them took less than the median.
-- explains: time-in-status
SELECT
    from_name AS status,
    quantileExactInclusive(0.5)(from_seconds) AS median_seconds
FROM v_issue_transitions
WHERE org = {org:String} AND field = 'status' AND ifNull(from_category <> 'done', true)
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0
        OR id IN (SELECT id FROM v_issues WHERE org = {org:String} AND repo_id = {repo_id:UInt64}))
GROUP BY status
ORDER BY median_seconds DESC, status
