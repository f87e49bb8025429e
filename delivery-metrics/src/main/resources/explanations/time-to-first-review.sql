-- title: Wait for the first review
-- unit: working-seconds
-- total: median
-- value: working time
-- about: From the moment a pull request is ready for review to the first review or comment by another human. Working time counts only the catalog's working_hours; by default, all but weekends.
SELECT
    assumeNotNull(coalesce(first_review_at, merged_at, closed_at, created_at)) AS at,
    concat(repo_name, '#', toString(number)) AS object,
    title,
    toFloat64(if(first_review_at IS NULL, NULL, pickup_working_seconds)) AS value,
    if(first_review_at IS NULL, NULL, pickup_seconds) AS calendar_seconds,
    first_review_at IS NOT NULL AND ready_at IS NOT NULL AND author_kind <> 'bot' AND NOT only_moves_changes AS counted,
    multiIf(
        counted, '',
        author_kind = 'bot', 'bot',
        only_moves_changes, assumeNotNull(r.why_not),
        ready_at IS NULL AND (state = 'merged' OR NOT draft), 'opening not seen',
        reviews > 0, 'reviewed only as a draft',
        state = 'merged', 'merged without review',
        state = 'closed', 'closed without review',
        draft, 'draft',
        'no review yet') AS why_not,
    concat('change:', change_key) AS link,
    url,
    concat('pull_request:', toString(id)) AS entity_id
FROM v_pull_requests AS r
WHERE org = {org:String}
    AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
