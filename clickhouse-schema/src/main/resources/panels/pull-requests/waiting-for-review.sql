-- title: Waiting for review
-- order: 205
-- chart: table
-- about: Pull requests that wait now, the oldest first. They are ready for review, and no other human has reviewed or commented since. The time range does not apply. Nights and weekends count.
SELECT
    concat(repo_name, '#', toString(number)) AS pull_request,
    concat('change:', change_key) AS link,
    greatest(0, dateDiff('second', ready_at, now64(3))) AS waiting_seconds,
    title,
    additions + deletions AS changed_lines,
    url,
    count() OVER () AS all_rows
FROM v_pull_requests
WHERE org = {org:String} AND author_kind <> 'bot' AND state = 'open' AND NOT draft AND first_review_at IS NULL
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(teams, {team:String}))
ORDER BY ready_at, pull_request
LIMIT 50
