-- The CI checks of the commits in a time range, with the columns that all explanations of CI metrics share.
CREATE VIEW ${database}.internal_explained_checks AS
SELECT
    checked_at AS at,
    concat(repo_name, '@', left(head_sha, 7)) AS object,
    concat(workflow, ' on ', branch, if(runs > 1, concat(', and ', toString(runs - 1), ' more'), '')) AS title,
    '' AS link,
    url,
    -- GitLab's events do not number the attempts.
    concat('workflow_run:', toString(run_id), '/', toString(if(source = 'gitlab', 1, attempt))) AS entity_id,
    conclusion, succeeded, run_seconds, queued_seconds
FROM
(
    SELECT source, repo_id, run_id, attempt, workflow, branch, url FROM ${database}.v_workflow_runs
    WHERE org = {org:String} AND started_at >= {from:DateTime64(3, 'UTC')}
) AS attempts
JOIN
(
    SELECT * FROM ${database}.v_commit_checks
    WHERE org = {org:String} AND checked_at >= {from:DateTime64(3, 'UTC')} AND checked_at < {to:DateTime64(3, 'UTC')}
        -- This condition keeps v_commit_checks from aggregating the whole history.
        AND head_sha IN (
            SELECT head_sha FROM ${database}.fact_workflow_runs
            WHERE org = {org:String} AND started_at >= {from:DateTime64(3, 'UTC')} AND started_at < {to:DateTime64(3, 'UTC')})
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM ${database}.v_services WHERE org = {org:String} AND service = {service:String}))
) AS checks USING (source, repo_id, run_id)
ORDER BY attempt DESC
LIMIT 1 BY source, repo_id, run_id;
