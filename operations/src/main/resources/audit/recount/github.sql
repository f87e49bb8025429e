-- GitHub's events: the credited person, the time, and the amounts by metric.
SELECT
    org,
    source,
    if(account.type = 'Bot' OR endsWith(account.login, '[bot]') OR lower(account.login) = 'ghost', '', account_id)
        AS person_id,
    happened_ms,
    if(metric = 'reviews' AND account_id <> author_id AND happened_ms >= opened_ms,
        [(metric, toInt64(1)),
            ('review_latency_ms', assumeNotNull(happened_ms - opened_ms)),
            ('review_latency_count', 1)],
        [(metric, toInt64(1))]) AS amounts,
    received_at,
    topic_id,
    kafka_partition,
    kafka_offset
FROM
(
    SELECT
        *,
        counted.1 AS metric,
        counted.2 AS account,
        extract(account.id, '^[0-9]{1,19}$') AS account_id,
        extract(p.pull_request.user.id, '^[0-9]{1,19}$') AS author_id,
        time_of(counted.3, 1000) AS happened_ms,
        time_of(p.pull_request.created_at, 1000) AS opened_ms
    FROM
    (
        SELECT
            *,
            concat(event_type, ' ', p.action) AS event,
            -- metric, credited account, time
            multiIf(
                event = 'pull_request opened', ('pr_opened', p.pull_request.user, p.pull_request.created_at),
                event = 'pull_request closed' AND JSONExtractRaw(body, 'pull_request', 'merged') = 'true',
                    ('pr_merged', p.pull_request.user, p.pull_request.merged_at),
                event = 'pull_request closed', ('pr_closed_unmerged', p.pull_request.user, p.pull_request.closed_at),
                event = 'pull_request_review submitted', ('reviews', p.review.user, p.review.submitted_at),
                event = 'pull_request_review_comment created',
                    ('review_comments', p.comment.user, p.comment.created_at),
                event = 'issues opened', ('issues_created', p.issue.user, p.issue.created_at),
                event = 'issues closed', ('issues_resolved', p.sender, p.issue.closed_at),
                ('', p.sender, '')) AS counted
        FROM
        (
            SELECT *, JSONExtract(body, 'Tuple(
                action String,
                sender Tuple(id String, login String, type String),
                pull_request Tuple(user Tuple(id String, login String, type String),
                    created_at String, merged_at String, closed_at String),
                review Tuple(user Tuple(id String, login String, type String), submitted_at String),
                comment Tuple(user Tuple(id String, login String, type String), created_at String),
                issue Tuple(user Tuple(id String, login String, type String), created_at String, closed_at String))') AS p
            FROM (${payloads})
            WHERE source = 'github' AND readable
                AND event_type IN ('pull_request', 'pull_request_review', 'pull_request_review_comment', 'issues')
        )
    )
    WHERE counted.1 <> ''
)
