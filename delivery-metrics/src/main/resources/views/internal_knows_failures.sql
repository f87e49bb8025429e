-- Whether failures are tracked at all, so that a change failure rate of 0 is meaningful. That is the case if the
-- organisation has an incident, a failed deployment or rework. If it has an incident, only the deployments of the
-- selected repository or service are read.
--
-- A git clone has no incidents. So if all deployments of the selected repository or service are tags of a clone, only
-- its own failures count, and not those of other repositories.
CREATE VIEW ${database}.internal_knows_failures AS
WITH
    (SELECT count() FROM ${database}.fact_incidents FINAL WHERE org = {org:String}) > 0 AS has_incident,
    (SELECT true FROM ${database}.fact_deployments FINAL WHERE NOT has_incident AND org = {org:String} AND (failed OR is_rework) LIMIT 1)
        IS NOT NULL AS has_failure
SELECT if(
    count() > 0 AND countIf(source <> 'git') = 0,
    countIf(failed OR is_rework) > 0,
    assumeNotNull(has_incident OR has_failure)) AS known
FROM ${database}.fact_deployments FINAL
WHERE org = {org:String} AND ({repo_id:UInt64} <> 0 OR {service:String} <> '')
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR service = {service:String});
