-- One row per organisation that had an event, with the defaults for what its catalog does not say.
CREATE VIEW ${database}.v_catalog
(
    org             LowCardinality(String) COMMENT 'organisation',
    deployments     Array(Tuple(by String, name String, environment String)) COMMENT 'what counts as a deployment: a deployment_status, a workflow by name, or a release',
    production      Array(String) COMMENT 'production environments, in lower case; empty: those that the provider marks, and names such as production, prod-eu and live',
    incident_labels Array(String) COMMENT 'labels of incidents, in lower case',
    incident_types  Array(String) COMMENT 'issue types of incidents, in lower case',
    services        Array(Tuple(name String, repository String, path String, environment String, project String)) COMMENT 'services with their repository, folder, environment and Jira project',
    people          Array(Tuple(name String, accounts Array(String))) COMMENT 'persons with several accounts, in lower case, such as github:octocat',
    teams           Array(Tuple(name String, members Array(String))) COMMENT 'members of teams: persons or accounts',
    agents          Array(String) COMMENT 'accounts of coding agents in lower case, beside the well-known ones',
    bots            Array(String) COMMENT 'accounts of bots in lower case, beside those that the provider marks'
) AS
WITH
    JSONExtract(applied.document, 'Tuple(
        deployments Array(Tuple(by String, name String, environment String)),
        production Array(String),
        incident_labels Array(String),
        incident_types Array(String),
        services Array(Tuple(name String, repository String, path String, environment String, project String)),
        people Array(Tuple(name String, accounts Array(String))),
        teams Array(Tuple(name String, members Array(String))),
        agents Array(String),
        bots Array(String))') AS catalog,
    texts -> arrayMap(text -> lower(text), texts) AS lower_case
SELECT
    known.org AS org,
    if(empty(catalog.deployments), [('deployment_status', '', '')], catalog.deployments) AS deployments,
    lower_case(catalog.production) AS production,
    if(empty(catalog.incident_labels), ['incident'], lower_case(catalog.incident_labels)) AS incident_labels,
    if(empty(catalog.incident_types), ['incident'], lower_case(catalog.incident_types)) AS incident_types,
    catalog.services AS services,
    arrayMap(person -> (person.name, lower_case(person.accounts)), catalog.people) AS people,
    catalog.teams AS teams,
    lower_case(catalog.agents) AS agents,
    lower_case(catalog.bots) AS bots
FROM
(
    -- Some events name no account.
    SELECT org FROM ${database}.accounts
    UNION DISTINCT SELECT org FROM ${database}.repositories
    UNION DISTINCT SELECT org FROM ${database}.service_incidents
) AS known
LEFT JOIN (SELECT org, document FROM ${database}.catalogs FINAL) AS applied ON known.org = applied.org;
