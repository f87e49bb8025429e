-- title: Slowest changes
-- order: 150
-- chart: stacked-rows
-- unit: time
-- about: Each bar is the lead time of a deployed change. If a change got no review, its wait for a review lasts until the merge. "By a guess" means that no event proves that the deployment contains the change.
-- explains: lead-time
SELECT name AS change, title, concat('change:', change_key) AS link,
    lead_seconds, coding_seconds, pickup_seconds, review_seconds, deploy_seconds,
    if(ifNull(link_method, '') = 'time', 'by a guess', '') AS note, url
FROM internal_dora_changes(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE counted
ORDER BY lead_seconds DESC, change
LIMIT 20
