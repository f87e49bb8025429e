-- What an organisation says about itself: hookline catalog apply. docs/catalog.md describes the file.
CREATE TABLE IF NOT EXISTS ${database}.catalogs
(
    org      LowCardinality(String) COMMENT 'organisation',
    document String COMMENT 'the applied file, as JSON',
    version  UInt64 COMMENT 'number of the change: the newest one applies'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY org
SETTINGS -- as normalized_events
    non_replicated_deduplication_window = 10000,
    min_free_disk_bytes_to_perform_insert = 268435456;

-- One row per organisation that had an event, with the defaults for what its catalog does not say.
CREATE VIEW IF NOT EXISTS ${database}.v_catalog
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
FROM (SELECT DISTINCT org FROM ${database}.accounts) AS known
LEFT JOIN (SELECT org, document FROM ${database}.catalogs FINAL) AS applied ON known.org = applied.org;

CREATE VIEW IF NOT EXISTS ${database}.v_accounts
(
    org        LowCardinality(String) COMMENT 'organisation',
    source     LowCardinality(String) COMMENT 'provider, such as github or jira',
    account_id String COMMENT 'the provider''s id of the account',
    login      String COMMENT 'newest login or name',
    kind       String COMMENT 'human, bot or agent (a coding agent such as Copilot)',
    person     String COMMENT 'the same for all accounts of a person: the name in the catalog, otherwise such as github:583231'
) AS
WITH
    lower(account.login) AS name,
    concat(account.source, ':', account.account_id) AS own_id,
    [lower(own_id), concat(account.source, ':', name)] AS names,
    arrayFirst(person -> hasAny(person.accounts, names), catalog.people).name AS known_person
SELECT
    account.org AS org,
    account.source AS source,
    account.account_id AS account_id,
    account.login AS login,
    multiIf(
        hasAny(catalog.bots, arrayPushBack(names, name)), 'bot',
        hasAny(catalog.agents, arrayPushBack(names, name))
            OR (account.kind = 'bot' AND replaceRegexpOne(name, '\\[bot\\]$', '') IN (
                'amazon-q-developer', 'chatgpt-codex-connector', 'claude', 'coderabbitai', 'codex', 'copilot',
                'copilot-pull-request-reviewer', 'copilot-swe-agent', 'cursor', 'devin-ai-integration',
                'gemini-code-assist', 'google-labs-jules', 'openhands-agent', 'sweep-ai')), 'agent',
        account.kind = 'bot', 'bot',
        'human') AS kind,
    if(known_person <> '', known_person, own_id) AS person
FROM (SELECT * FROM ${database}.accounts FINAL) AS account
INNER JOIN ${database}.v_catalog AS catalog ON account.org = catalog.org;
