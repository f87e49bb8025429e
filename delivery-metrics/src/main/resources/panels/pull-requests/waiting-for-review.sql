-- title: Review queue
-- order: 205
-- chart: table
-- about: Pull requests without approval, and who must act next. The list shows what is open and ready now, regardless of the selected period, the longest wait first. Pull requests without an update, a review or a comment for 30 days are only counted. A review that does not approve passes the turn to the author. A push, a new request or an answer to a comment passes it back. A pull request from before the connection is listed once somebody requests a review or changes. An import does not know the requested reviewers.
WITH arrayConcat(requested_reviewer_logins, arrayMap(name -> concat('team ', name), requested_teams)) AS requested
SELECT
    concat(repo_name, '#', toString(number)) AS pull_request,
    concat('change:', change_key) AS link,
    next_actor AS waits_for,
    waiting_working_seconds,
    waiting_seconds AS calendar_time_seconds,
    title,
    author_login,
    multiIf(
        NOT knows_requests, ['not known'],
        notEmpty(requested) OR next_actor = 'author', requested,
        first_review_at IS NULL AND reviews = 0, ['nobody was asked'],
        ['nobody was asked again']) AS reviewer_logins,
    additions + deletions AS changed_lines,
    url,
    count() OVER (PARTITION BY is_inactive) AS all_rows,
    if(is_inactive, 'without activity for 30 days', '') AS why_not_listed
FROM v_review_queue(at = now())
WHERE org = {org:String}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
ORDER BY is_inactive, waiting_working_seconds DESC, waiting_since, pull_request
LIMIT 50 BY is_inactive
