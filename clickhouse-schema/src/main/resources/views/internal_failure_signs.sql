-- Whether an organisation's failures reach Hookline: it has an incident, a failed deployment or rework.
-- Without such a sign, a failure rate of 0 says nothing. If there is an incident, no deployment is read.
CREATE VIEW ${database}.internal_failure_signs AS
WITH (SELECT count() FROM ${database}.v_incidents WHERE org = {org:String}) > 0 AS has_incident
SELECT has_incident OR count() > 0 AS has_sign
FROM (SELECT 1 FROM ${database}.v_deployments WHERE NOT has_incident AND org = {org:String} AND (failed OR is_rework) LIMIT 1);
