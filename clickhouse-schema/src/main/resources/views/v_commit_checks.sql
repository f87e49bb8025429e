-- The checks of each commit: the runs that a push, a pull request or a merge queue started for it.
-- Only the last attempt of a run counts.
CREATE VIEW ${database}.v_commit_checks
(
    org            LowCardinality(String) COMMENT 'organisation',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    repo_id        UInt64 COMMENT 'repository',
    repo_name      LowCardinality(String) COMMENT 'newest name of the repository',
    head_sha       String COMMENT 'commit',
    runs           UInt64 COMMENT 'number of its runs',
    conclusion     String COMMENT 'the first of these that a run has: failure, cancelled, unfinished, success, skipped',
    succeeded      Nullable(Bool) COMMENT 'true for success, false for failure; otherwise NULL',
    checked_at     DateTime64(3, 'UTC') COMMENT 'the last start or end of a run',
    run_seconds    Nullable(Int64) COMMENT 'time of the longest run; NULL while a run has not ended',
    queued_seconds Nullable(Int64) COMMENT 'the longest queue time of a run; NULL if none is known',
    run_id         UInt64 COMMENT 'the longest run with that conclusion, as in v_workflow_runs'
) AS
SELECT
    org, source, repo_id, repo_name, head_sha,
    count() AS runs,
    ['failure', 'cancelled', 'unfinished', 'success', 'skipped'][min(last.outcome)] AS conclusion,
    multiIf(conclusion = 'success', true, conclusion = 'failure', false, NULL) AS succeeded,
    max(last.at) AS checked_at,
    if(count(last.seconds) = runs, max(last.seconds), NULL) AS run_seconds,
    max(last.queued) AS queued_seconds,
    argMin(last.run_id, (last.outcome, -ifNull(last.seconds, 0), last.run_id)) AS run_id
FROM
(
    SELECT
        org, source, repo_id, repo_name, head_sha, run_id,
        -- A run that waits for an approval is unfinished.
        argMax(transform(ifNull(toString(conclusion), ''),
            ['failure', 'timed_out', 'startup_failure', 'cancelled', 'stale', 'success', 'neutral', 'skipped'],
            [1, 1, 1, 2, 2, 4, 4, 5], 3), attempt) AS outcome,
        max(ifNull(finished_at, started_at)) AS at,
        -- argMax would skip a NULL, and return the time of an earlier attempt.
        nullIf(argMax(ifNull(run_seconds, -1), attempt), -1) AS seconds,
        nullIf(argMax(ifNull(queued_seconds, -1), attempt), -1) AS queued
    FROM ${database}.fact_workflow_runs FINAL
    -- Gitea calls a push to a pull request pull_request_sync.
    WHERE event IN ('push', 'pull_request', 'pull_request_target', 'pull_request_sync', 'merge_group') AND head_sha <> ''
    GROUP BY org, source, repo_id, repo_name, head_sha, run_id
) AS last
GROUP BY org, source, repo_id, repo_name, head_sha;
