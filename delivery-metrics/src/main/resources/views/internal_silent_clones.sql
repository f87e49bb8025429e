-- The services that are known only from a git clone, and have neither a failure nor rework. As in
-- internal_knows_failures, their failure rate is unknown rather than 0. The cheap subquery without FINAL skips the scan
-- for organisations without a clone.
CREATE VIEW ${database}.internal_silent_clones AS
SELECT service FROM ${database}.fact_deployments FINAL
WHERE org = {org:String} AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND (SELECT count() FROM ${database}.fact_deployments WHERE org = {org:String} AND source = 'git') > 0
GROUP BY service
HAVING min(source = 'git' AND NOT failed AND NOT is_rework);
