-- rule: review-waiting
-- to: team
-- expire: 7d
-- complete: true
-- text: {repo_name}#{number} has waited {days} days for a review: {title} {url}
SELECT
    concat(source, '/pull_request:', toString(id)) AS subject,
    'no review for 2 days' AS cause,
    ready_at + INTERVAL 2 DAY AS at,
    age('day', ready_at, now64(3)) AS days,
    repo_name,
    number,
    title,
    url
FROM v_pull_requests
WHERE org = {org:String} AND state = 'open' AND NOT draft AND author_kind <> 'bot' AND first_review_at IS NULL
    AND at <= now()
