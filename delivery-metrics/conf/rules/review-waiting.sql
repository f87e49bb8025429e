-- rule: review-waiting
-- to: team
-- expire: 7d
-- complete: true
-- text: {repo_name}#{number} has waited {days} working days for its first review: {title} {url}
SELECT
    concat(source, '/pull_request:', toString(id)) AS subject,
    'no review for 2 days' AS cause,
    -- This is the earliest possible time. Days off can delay the message.
    addDays(waiting_since, 2) AS at,
    intDiv(waiting_working_seconds, greatest(1, work_day_seconds)) AS days,
    repo_name,
    number,
    title,
    url
FROM v_review_queue(at = now())
WHERE org = {org:String} AND ready_at IS NOT NULL AND first_review_at IS NULL AND days >= 2 AND is_working_day
