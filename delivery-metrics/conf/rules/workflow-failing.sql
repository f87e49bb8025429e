-- rule: workflow-failing
-- to: team
-- expire: 6h
-- text: Workflow {workflow} {change} on {branch} of {repo_name}: {url}
--
-- One message for the first failure after a success, and one for the next success.
SELECT
    concat(source, '/', toString(repo_id), '/', workflow) AS subject,
    concat(toString(run_id), '/', toString(attempt)) AS cause,
    finished_at AS at,
    NOT fails AS resolves,
    if(fails, 'fails', 'passes again') AS change,
    workflow,
    branch,
    repo_name,
    url
FROM
(
    SELECT
        *,
        ifNull(conclusion, '')::String <> 'success' AS fails,
        lagInFrame(fails) OVER (PARTITION BY source, repo_id, workflow ORDER BY finished_at, run_id, attempt) AS failed_before
    FROM v_workflow_runs
    WHERE org = {org:String} AND conclusion IN ('success', 'failure', 'timed_out') AND event NOT LIKE 'pull_request%'
        AND started_at >= now() - INTERVAL 90 DAY
        -- Only the default branch counts, which is known from the pushed commits.
        AND (source, repo_id, branch) IN (
            SELECT source, repo_id, branch FROM commits WHERE org = {org:String} AND on_default_branch)
)
WHERE fails <> failed_before
