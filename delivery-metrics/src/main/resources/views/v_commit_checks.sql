-- The result of each commit's CI checks. These are the workflow runs that a push, a pull request or a merge queue
-- started for it.
--
-- A run has the result of its last attempt, but the durations of its longest attempt, because a re-run may repeat only
-- one job. Among runs with the same workflow and event, the last one that was not skipped is the deciding run.
CREATE VIEW ${database}.v_commit_checks
(
    org            LowCardinality(String) COMMENT 'organisation',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    repo_id        UInt64 COMMENT 'repository',
    repo_name      LowCardinality(String) COMMENT 'newest name of the repository',
    head_sha       String COMMENT 'commit',
    runs           UInt64 COMMENT 'number of its runs',
    reruns         UInt64 COMMENT 'number of its runs with more than one attempt',
    conclusion     String COMMENT 'the first of these that a deciding run has: failure, cancelled, unfinished, success, skipped',
    succeeded      Nullable(Bool) COMMENT 'true for success, false for failure; otherwise NULL',
    checked_at     DateTime64(3, 'UTC') COMMENT 'when its first run was requested',
    run_seconds    Nullable(Int64) COMMENT 'time of the longest deciding run; NULL while one has not ended, or if its jobs are not known',
    queued_seconds Nullable(Int64) COMMENT 'the longest queue time of a deciding run; NULL if none is known',
    run_id         UInt64 COMMENT 'the longest deciding run with that conclusion, as in v_workflow_runs'
) AS
SELECT
    org, source, repo_id, repo_name, head_sha,
    sum(last.all_runs) AS runs,
    sum(last.all_reruns) AS reruns,
    ['failure', 'cancelled', 'unfinished', 'success', 'skipped'][min(last.outcome)] AS conclusion,
    multiIf(conclusion = 'success', true, conclusion = 'failure', false, NULL) AS succeeded,
    min(last.at) AS checked_at,
    if(count(last.seconds) = count(), max(last.seconds), NULL) AS run_seconds,
    max(last.queued) AS queued_seconds,
    argMin(last.run_id, (last.outcome, -ifNull(last.seconds, 0), last.run_id)) AS run_id
FROM
(
    SELECT
        org, source, repo_id, repo_name, head_sha,
        count() AS all_runs,
        countIf(run.attempts > 1) AS all_reruns,
        min(run.first_at) AS at,
        (argMax((run.id, run.result, run.longest, run.longest_wait), (run.result <> 5, run.last_at, run.id)) AS deciding).1 AS run_id,
        deciding.2 AS outcome,
        deciding.3 AS seconds,
        deciding.4 AS queued
    FROM
    (
        SELECT
            org, source, repo_id, repo_name, head_sha, run_id AS id,
            argMax((if(workflow_id = 0, toString(workflow), toString(workflow_id)),
                if(event = 'pull_request_sync', 'pull_request', toString(event))), attempt) AS workflow_and_event,
            max(attempt) AS attempts,
            -- A run that waits for an approval is unfinished, but a GitLab pipeline that waits at a manual job has
            -- passed its tests.
            argMax(transform(if(source = 'gitlab' AND conclusion = 'action_required', 'success', ifNull(toString(conclusion), '')),
                ['failure', 'timed_out', 'startup_failure', 'cancelled', 'stale', 'success', 'neutral', 'skipped'],
                [1, 1, 1, 2, 2, 4, 4, 5], 3), attempt) AS result,
            min(started_at) AS first_at,
            max(started_at) AS last_at,
            if(count(run_seconds) = count(), max(run_seconds), NULL) AS longest,
            max(queued_seconds) AS longest_wait
        FROM ${database}.fact_workflow_runs FINAL
        -- pull_request_sync is Gitea's event for a push to a pull request, and external is GitLab's for the checks of
        -- another CI server.
        WHERE event IN ('push', 'pull_request', 'pull_request_target', 'pull_request_sync', 'merge_group', 'external') AND head_sha <> ''
        GROUP BY org, source, repo_id, repo_name, head_sha, run_id
    ) AS run
    GROUP BY org, source, repo_id, repo_name, head_sha, run.workflow_and_event
) AS last
GROUP BY org, source, repo_id, repo_name, head_sha;
