-- Each account with its kind and its person, according to the catalog.
CREATE VIEW ${database}.v_accounts
(
    org        LowCardinality(String) COMMENT 'organisation',
    source     LowCardinality(String) COMMENT 'provider, such as github or jira',
    account_id String COMMENT 'the provider''s id of the account',
    login      String COMMENT 'newest login or name',
    kind       String COMMENT 'human, bot or agent (a coding agent such as Copilot)',
    person     String COMMENT 'the same for all accounts of a person: the name in the catalog, otherwise such as github:583231'
) AS
WITH
    lowerUTF8(account.login) AS name,
    concat(account.source, ':', account.account_id) AS own_id,
    [lower(own_id), concat(account.source, ':', name)] AS names,
    listed -> arrayMap(text -> lowerUTF8(text), listed) AS lower_case,
    arrayFirst(entry -> hasAny(lower_case(entry.2), names), catalog.people).1 AS known_person
SELECT
    account.org AS org,
    account.source AS source,
    account.account_id AS account_id,
    account.login AS login,
    multiIf(
        hasAny(lower_case(catalog.bots), arrayPushBack(names, name)), 'bot',
        hasAny(lower_case(catalog.agents), arrayPushBack(names, name))
            OR (account.org, account.source, account.account_id) IN (SELECT org, source, account_id FROM ${database}.fact_agents FINAL), 'agent',
        account.kind = 'bot'
            OR ((match(name, '[-_]bot$|^(renovate|dependabot)$') OR match(account.login, '[^[:space:]]Bot$')) AND known_person = ''), 'bot',
        'human') AS kind,
    if(known_person <> '', known_person, own_id) AS person
FROM (SELECT * FROM ${database}.accounts FINAL) AS account
LEFT JOIN
(
    SELECT
        org,
        JSONExtractKeysAndValues(document, 'people', 'Array(String)') AS people,
        JSONExtract(document, 'agents', 'Array(String)') AS agents,
        JSONExtract(document, 'bots', 'Array(String)') AS bots
    FROM ${database}.catalogs FINAL
) AS catalog ON account.org = catalog.org;
