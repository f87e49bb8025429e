-- Runs of CI workflows, and their jobs.
CREATE TABLE IF NOT EXISTS ${database}.workflow_runs
(
    org        LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source     LowCardinality(String) COMMENT 'provider, such as github',
    repo_id    UInt64 COMMENT 'repository',
    run_id     UInt64 COMMENT 'run; a re-run keeps the id',
    attempt    UInt32 COMMENT 'number of the attempt, from 1',
    workflow   String COMMENT 'name of the workflow',
    event      LowCardinality(String) COMMENT 'what started it, such as push or pull_request',
    branch     String COMMENT 'branch that it ran for',
    sha        String COMMENT 'commit that it ran for',
    status     LowCardinality(String) COMMENT 'such as queued, in_progress or completed',
    conclusion LowCardinality(String) COMMENT 'such as success, failure or cancelled; empty until it is completed',
    started_at DateTime64(3, 'UTC') COMMENT 'when the attempt was requested',
    updated_at DateTime64(3, 'UTC') COMMENT 'last change; for a completed run its end',
    url        String COMMENT 'its page',
    version    UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, run_id, attempt, repo_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_workflow_runs TO ${database}.workflow_runs AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        workflow_run Tuple(
            id UInt64, run_attempt UInt32, name String, event String, head_branch String, head_sha String,
            status String, conclusion String, created_at String, run_started_at String, updated_at String,
            html_url String))') AS body,
    (body).workflow_run AS run,
    coalesce(time((run).run_started_at), time((run).created_at)) AS started,
    time((run).updated_at) AS updated
SELECT
    org,
    source,
    repo_id,
    (run).id AS run_id,
    greatest((run).run_attempt, 1) AS attempt,
    (run).name AS workflow,
    (run).event AS event,
    (run).head_branch AS branch,
    (run).head_sha AS sha,
    (run).status AS status,
    (run).conclusion AS conclusion,
    assumeNotNull(started) AS started_at,
    assumeNotNull(updated) AS updated_at,
    (run).html_url AS url,
    toUInt64(toUnixTimestamp64Milli(updated_at)) * 4194304
        + multiIf(status = 'completed', 2, status = 'in_progress', 1, 0) * 524288
        + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_delivery
WHERE event_type = 'workflow_run' AND source = 'github'
    AND repo_id > 0 AND run_id > 0 AND started IS NOT NULL AND updated IS NOT NULL;

-- Only jobs know how long they waited for a machine.
CREATE TABLE IF NOT EXISTS ${database}.workflow_jobs
(
    org          LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    repo_id      UInt64 COMMENT 'repository',
    run_id       UInt64 COMMENT 'run that it belongs to',
    attempt      UInt32 COMMENT 'attempt of the run',
    id           UInt64 COMMENT 'the provider''s id',
    name         String COMMENT 'name of the job',
    status       LowCardinality(String) COMMENT 'such as queued, in_progress or completed',
    conclusion   LowCardinality(String) COMMENT 'such as success or failure; empty until it is completed',
    created_at   DateTime64(3, 'UTC') COMMENT 'when it began to wait for a machine',
    started_at   Nullable(DateTime64(3, 'UTC')) COMMENT 'when a machine started it; NULL while it waits',
    completed_at Nullable(DateTime64(3, 'UTC')) COMMENT 'when it ended',
    version      UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, run_id, attempt, id, repo_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_workflow_jobs TO ${database}.workflow_jobs AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        workflow_job Tuple(
            id UInt64, run_id UInt64, run_attempt UInt32, name String, status String, conclusion String,
            created_at String, started_at String, completed_at String))') AS body,
    (body).workflow_job AS job,
    coalesce(time((job).created_at), time((job).started_at)) AS created
SELECT
    org,
    source,
    repo_id,
    (job).run_id AS run_id,
    greatest((job).run_attempt, 1) AS attempt,
    (job).id AS id,
    (job).name AS name,
    (job).status AS status,
    (job).conclusion AS conclusion,
    assumeNotNull(created) AS created_at,
    -- A queued job has a started_at too, which is the time of its creation.
    if(status IN ('in_progress', 'completed'), time((job).started_at), NULL) AS started_at,
    if(status = 'completed', time((job).completed_at), NULL) AS completed_at,
    -- A job has no time of its last change, and goes through its statuses once.
    multiIf(status = 'completed', 2, status = 'in_progress', 1, 0) * 524288 + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_delivery
WHERE event_type = 'workflow_job' AND source = 'github'
    AND repo_id > 0 AND run_id > 0 AND id > 0 AND created IS NOT NULL;
