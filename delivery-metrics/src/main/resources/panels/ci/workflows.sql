-- title: Workflows
-- order: 440
-- chart: table
-- about: The workflows with the most runs. A run has one attempt, and one more for each re-run. The shares leave out attempts that were cancelled or skipped. A failed attempt is flaky if a re-run passed. Unlike the success rate, which counts commits, the table counts the attempts of all runs, also scheduled and manual ones.
-- explains: runs
WITH countIf(conclusion IN ('success', 'failure', 'timed_out', 'startup_failure')) AS attempts,
    countIf(conclusion = 'success') AS successes
SELECT
    repo_name AS repository,
    workflow,
    uniqExact(run_id) AS runs,
    countIf(conclusion IN ('failure', 'timed_out', 'startup_failure') AND attempt < passed_attempt) / nullIf(attempts, 0) AS flaky_attempts_share,
    successes / nullIf(attempts, 0) AS successful_attempts_share,
    concat(toString(successes), ' of ', toString(attempts), if(attempts = 1, ' attempt', ' attempts')) AS success_counts,
    quantileExactInclusiveIf(0.5)(run_seconds, conclusion = 'success') AS median_time_seconds,
    quantileExactInclusive(0.5)(queued_seconds) AS median_queue_time_seconds,
    count() OVER () AS all_rows
FROM v_workflow_runs
LEFT JOIN
(
    SELECT source, repo_id, run_id, max(attempt) AS passed_attempt FROM v_workflow_runs
    WHERE org = {org:String} AND attempt > 1 AND conclusion = 'success' AND finished_at >= {from:DateTime64(3, 'UTC')}
    GROUP BY ALL
) AS reruns USING (source, repo_id, run_id)
WHERE org = {org:String}
    AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
GROUP BY repository, workflow
ORDER BY runs DESC, repository, workflow
LIMIT 50
