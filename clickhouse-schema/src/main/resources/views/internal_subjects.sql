-- The names that the filters service and team accept, without "no team".
CREATE VIEW ${database}.internal_subjects
(
    org  LowCardinality(String) COMMENT 'organisation',
    kind String COMMENT 'service or team',
    name String COMMENT 'a service that has a repository, a Jira project or a deployment; a team that has members or owns a service'
) AS
SELECT DISTINCT org, kind, name
FROM
(
    SELECT org, 'service' AS kind, service AS name FROM ${database}.v_deployments
    UNION ALL
    SELECT org, 'service', service FROM ${database}.v_services
    UNION ALL
    SELECT org, 'team', team FROM ${database}.v_services
    UNION ALL
    SELECT org, 'team', team FROM ${database}.v_team_memberships
)
WHERE name <> '';
