-- title: Effort by issue type
-- order: 503
-- chart: table
-- about: Effort is measured in shipped changes. A change counts once, for its oldest known ticket.
-- explains: shipped-changes
SELECT
    issue_type,
    count() AS changes,
    concat('explain:shipped-changes:', issue_type) AS changes_link,
    changes / sum(changes) OVER () AS of_all_share,
    count() OVER () AS all_rows
FROM internal_effort(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE counted
GROUP BY issue_type
ORDER BY changes DESC, issue_type
LIMIT 100
