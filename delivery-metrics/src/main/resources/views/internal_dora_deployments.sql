-- The deployments that match a filter, counted or not. internal_dora_metrics and internal_dora_groups repeat this filter.
CREATE VIEW ${database}.internal_dora_deployments AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted), ifNull(succeeded_at, created_at) AS at
FROM ${database}.fact_deployments FINAL
WHERE org = {org:String} AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    AND ({service:String} = '' OR service = {service:String});
