-- Attempts of workflow runs. A re-run is a new attempt of the same run.
CREATE MATERIALIZED VIEW ${database}.v_workflow_runs REFRESH EVERY 30 SECOND
(
    org            LowCardinality(String) COMMENT 'organisation',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    repo_id        UInt64 COMMENT 'repository',
    repo_name      LowCardinality(String) COMMENT 'newest name of the repository',
    run_id         UInt64 COMMENT 'run; a re-run keeps the id',
    attempt        UInt32 COMMENT 'number of the attempt, from 1',
    workflow       LowCardinality(String) COMMENT 'name of the workflow',
    event          LowCardinality(String) COMMENT 'what started it, such as push or pull_request',
    branch         String COMMENT 'branch that it ran for',
    conclusion     LowCardinality(Nullable(String)) COMMENT 'such as success, failure, cancelled or action_required; NULL until it is completed',
    started_at     DateTime64(3, 'UTC') COMMENT 'when the attempt was requested',
    finished_at    Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was completed; NULL while it runs',
    queued_seconds Nullable(Int64) COMMENT 'from the request until the first job started; NULL without events about jobs',
    run_seconds    Nullable(Int64) COMMENT 'from then (or from the request) until it was completed, unless the provider reports the duration',
    url            String COMMENT 'its page'
)
-- The panels filter by repository and group by workflow.
ENGINE = MergeTree ORDER BY (org, repo_id, workflow, started_at) EMPTY AS
WITH
    if(status = 'completed', toNullable(updated_at), NULL) AS completed_at,
    -- The clocks of runs and jobs may differ by a second.
    if(job_started_at IS NULL, NULL, greatest(job_started_at, started_at)) AS left_queue_at
SELECT
    org, source, repo_id, repo_name, run_id, attempt, workflow, event, branch, nullIf(run.conclusion, '') AS conclusion,
    started_at, completed_at AS finished_at,
    ifNull(toInt64(reported_queued_seconds), dateDiff('second', started_at, left_queue_at)) AS queued_seconds,
    ifNull(toInt64(reported_run_seconds), dateDiff('second', ifNull(left_queue_at, started_at), completed_at)) AS run_seconds,
    url
FROM
(
    SELECT * EXCEPT (queued_seconds, run_seconds), cityHash64(org, source, repo_id, run_id, attempt) AS id,
        queued_seconds AS reported_queued_seconds, run_seconds AS reported_run_seconds
    FROM ${database}.workflow_runs FINAL
) AS run
LEFT JOIN
(
    SELECT org, source, repo_id, name AS repo_name FROM ${database}.repositories FINAL
) AS repository USING (org, source, repo_id)
LEFT JOIN
(
    SELECT cityHash64(org, source, repo_id, run_id, attempt) AS id, min(started_at) AS job_started_at
    -- A skipped job has a start too, but never had a machine.
    FROM ${database}.workflow_jobs FINAL WHERE conclusion <> 'skipped' GROUP BY id
) AS job USING (id)
SETTINGS query_plan_join_swap_table = 'false';
