-- title: Workflows
-- order: 440
-- chart: table
-- about: The workflows with the most runs. A run has one attempt, and one more for each re-run. The success rate leaves out attempts that were cancelled or skipped. A run is flaky if an attempt failed and a re-run passed.
-- explains: success-rate
SELECT
    repo_name AS repository,
    workflow,
    uniqExact(run_id) AS runs,
    avgOrNullIf(conclusion = 'success', conclusion IN ('success', 'failure', 'timed_out', 'startup_failure')) AS success_share,
    length(arrayIntersect(
        groupArrayIf(run_id, attempt > 1 AND conclusion = 'success'),
        groupArrayIf(run_id, conclusion IN ('failure', 'timed_out', 'startup_failure')))) / runs AS flaky_share,
    quantileExactInclusiveIf(0.5)(run_seconds, conclusion = 'success') AS median_seconds,
    quantileExactInclusive(0.5)(queued_seconds) AS queued_median_seconds,
    count() OVER () AS all_rows
FROM v_workflow_runs
WHERE org = {org:String}
    AND finished_at >= {from:DateTime64(3, 'UTC')} AND finished_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR (source, repo_id) IN (
        SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
GROUP BY repository, workflow
ORDER BY runs DESC, repository, workflow
LIMIT 50
