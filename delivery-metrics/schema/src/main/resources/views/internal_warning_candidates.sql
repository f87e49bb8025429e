-- One row that says whether internal_truncated_changes, internal_reported_deployments or internal_robots may find something.
-- Planning these views costs more than the scans here, which need no FINAL. So the limits here are wider than theirs.
CREATE VIEW ${database}.internal_warning_candidates AS
SELECT
    (SELECT count() FROM ${database}.pushes WHERE org = {org:String} AND source = 'gitea' AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})) > 0 AS has_gitea,
    (SELECT count() FROM ${database}.fact_deployments
     WHERE org = {org:String} AND succeeded_at >= {from:DateTime64(3, 'UTC')} AND ({service:String} = '' OR service = {service:String})
        AND (method = 'flux' OR (method = 'api' AND (is_repository_guessed OR sha IS NULL OR service IN (
            -- A commit of another repository leaves only links by time.
            SELECT service FROM ${database}.fact_changes WHERE org = {org:String} AND deployed_at >= {from:DateTime64(3, 'UTC')}
            GROUP BY service HAVING avg(link_method = 'time') > 0.25))))) > 0 AS has_reports,
    (SELECT count() FROM (
        SELECT 1 FROM ${database}.fact_changes
        WHERE org = {org:String} AND counted AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
        GROUP BY author_login, repo_id WITH ROLLUP
        HAVING count() >= 20 AND avg(lead_seconds < 300) > 0.4
            AND ({team:String} = '' OR max(has(if(empty(teams), ['no team'], teams), {team:String}))))) > 0 AS has_fast_author;
