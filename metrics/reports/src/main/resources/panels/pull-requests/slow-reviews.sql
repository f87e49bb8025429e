-- title: Longest waits for the first review
-- order: 240
-- chart: table
-- about: Waits that have ended, the most working time first. The review must be in the time range. Working time counts only the catalog's working_hours; by default, all but weekends.
-- explains: time-to-first-review
SELECT
    concat(repo_name, '#', toString(number)) AS pull_request,
    concat('change:', change_key) AS link,
    pickup_working_seconds AS waited_working_seconds,
    pickup_seconds AS calendar_time_seconds,
    title,
    first_review_at AS reviewed_at,
    url
FROM v_pull_requests
WHERE org = {org:String} AND author_kind <> 'bot'
    AND first_review_at >= {from:DateTime64(3, 'UTC')} AND first_review_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
ORDER BY waited_working_seconds DESC, calendar_time_seconds DESC, pull_request
LIMIT 20
