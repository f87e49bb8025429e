-- Whether a failure rate of 0 says something. Git knows no incidents, so the failures of other repositories
-- say nothing about a chosen repository or service whose deployments are all tags of a clone.
CREATE VIEW ${database}.internal_knows_failures AS
SELECT if(
    count() > 0 AND countIf(source <> 'git') = 0,
    countIf(failed OR is_rework) > 0,
    assumeNotNull((SELECT has_sign FROM ${database}.internal_failure_signs(org = {org:String})))) AS known
FROM ${database}.v_deployments
WHERE org = {org:String} AND ({repo_id:UInt64} <> 0 OR {service:String} <> '')
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR service = {service:String});
