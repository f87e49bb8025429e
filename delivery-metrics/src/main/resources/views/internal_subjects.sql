-- The names that the service and team filters accept, apart from "no team".
CREATE VIEW ${database}.internal_subjects
(
    org  LowCardinality(String) COMMENT 'organisation',
    kind String COMMENT 'service or team',
    name String COMMENT 'a service that has a repository, a Jira project or a deployment; a team that has members or owns a service'
) AS
SELECT DISTINCT org, kind, name
FROM
(
    SELECT org, 'service' AS kind, service AS name FROM ${database}.fact_deployments FINAL
    -- FINAL is slow, so read only the scopes that may have a service which v_services lacks.
    WHERE (org, scope) IN (
        SELECT DISTINCT org, scope FROM ${database}.fact_deployments
        WHERE service <> '' AND (org, service) NOT IN (SELECT org, service FROM ${database}.v_services))
    UNION ALL
    SELECT org, 'service', service FROM ${database}.v_services
    UNION ALL
    SELECT org, 'team', team FROM ${database}.v_services
    UNION ALL
    SELECT org, 'team', team FROM ${database}.v_team_memberships
)
WHERE name <> '';
