-- The changes that match a filter, whether they count or not. internal_dora_metrics and internal_dora_groups repeat
-- this filter.
--
-- A change that belongs to several services has one row, which shows the deployment of the selected service, or the
-- first deployment if no service is selected. Until a service deploys the change, its row in fact_changes applies to
-- all its services.
CREATE VIEW ${database}.internal_dora_changes AS
SELECT
    *,
    ifNull(deployed_at, merged_at) AS at,
    concat(repo_name, ifNull(concat('#', toString(number)), concat('@', substring(id, 1, 7)))) AS name
FROM
(
    SELECT
        source, repo_id, repo_name, kind, number, id, change_key, entity_id, url, title, teams, issue_keys, merged_at, service, deployed_at,
        deployment_id, link_method, coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, counted, why_not
    FROM ${database}.fact_changes FINAL
    WHERE org = {org:String} AND ({service:String} = '' OR ifNull(service = {service:String}, has(services, {service:String})))
    UNION ALL
    SELECT
        source, repo_id, repo_name, kind, number, id, change_key, entity_id, url, title, teams, issue_keys, merged_at, service, deployed_at,
        deployment_id, link_method, coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, counted, why_not
    FROM ${database}.fact_shared_changes FINAL
    WHERE org = {org:String} AND {service:String} <> '' AND service = {service:String}
)
WHERE at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}));
