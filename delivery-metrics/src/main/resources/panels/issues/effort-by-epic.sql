-- title: Effort by epic
-- order: 506
-- chart: table
-- about: Shipped changes by the epic or parent of their ticket. A change counts once, for its oldest known ticket.
-- explains: shipped-changes
WITH epics AS (
    SELECT epic, has_epic, argMax(epic_title, at) AS reported_title, count() AS changes
    FROM internal_effort(
        org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
        `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
    WHERE counted
    GROUP BY epic, has_epic)
SELECT
    epic,
    if(has_epic, concat('issue:', epic), '') AS link,
    coalesce(own_title, reported_title) AS title,
    changes,
    concat('explain:shipped-changes:', epic) AS changes_link,
    changes / sum(changes) OVER () AS of_all_share,
    count() OVER () AS all_rows
FROM epics
LEFT ANY JOIN
(
    SELECT issue_key, toNullable(title) AS own_title FROM v_issues
    WHERE org = {org:String}
        AND (is_epic OR issue_key IN (SELECT parent_key FROM v_issues WHERE org = {org:String}))
) AS parents ON epic = issue_key
ORDER BY changes DESC, epic
LIMIT 100
