-- The deployments that contain changes of several teams although their service has no owning team, counted by service.
-- Each counts only for the team with the most changes in it, but the team filter here matches every team that has a
-- change in it.
CREATE VIEW ${database}.internal_mixed_deployments AS
SELECT service, any(repo_name) AS repository, count() AS deployments, topK(1)(teams[1])[1] AS usual_team
FROM ${database}.internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = '', service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
WHERE counted AND changes > 1
    AND service NOT IN (SELECT service FROM ${database}.fact_services FINAL WHERE org = {org:String} AND team <> '')
    AND (repo_id, service, deployment_id) IN (
        SELECT repo_id, assumeNotNull(service), assumeNotNull(deployment_id)
        FROM
        (
            SELECT repo_id, service, deployment_id, deployed_at, teams FROM ${database}.fact_changes FINAL WHERE org = {org:String} AND counted
            UNION ALL
            SELECT repo_id, service, deployment_id, deployed_at, teams FROM ${database}.fact_shared_changes FINAL WHERE org = {org:String} AND counted
        )
        WHERE notEmpty(teams) AND deployed_at >= {from:DateTime64(3, 'UTC')}
        GROUP BY repo_id, service, deployment_id
        HAVING min(teams[1]) <> max(teams[1]) AND ({team:String} = '' OR max(has(teams, {team:String}))))
GROUP BY service;
