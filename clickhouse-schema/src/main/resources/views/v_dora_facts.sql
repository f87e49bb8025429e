-- The dora_facts of an organisation, repository or team, and rows for each day.
CREATE VIEW ${database}.v_dora_facts AS
SELECT fact, at, lead_seconds, failed, recovery_seconds, is_rework
FROM ${database}.dora_facts
WHERE org = {org:String} AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(teams, {team:String}))
UNION ALL
SELECT 'day', at, NULL, false, NULL, false
FROM ${database}.v_days(`from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')});
