-- Accounts, with their names and persons. The catalog decides the kind and the person.
-- An account that an issue or pull request names only by its id has an empty login.
-- The catalog may refer to an account by a former login, unless another account has that login now.
CREATE VIEW ${database}.v_accounts
(
    org        LowCardinality(String) COMMENT 'organisation',
    source     LowCardinality(String) COMMENT 'provider, such as github or jira',
    account_id String COMMENT 'the provider''s id of the account',
    login      String COMMENT 'newest login or name; empty if no event has given it',
    kind       String COMMENT 'human, bot or agent (a coding agent such as Copilot)',
    person     String COMMENT 'the same for all accounts of a person: the name in the catalog, otherwise such as github:583231'
) AS
WITH
    lowerUTF8(account.login) AS name,
    concat(account.source, ':', account.account_id) AS own_id,
    arrayPushFront(arrayFilter(former -> former <> '' AND (account.org, account.source, former) NOT IN (
        SELECT org, source, lowerUTF8(argMax(login, (version, login))) FROM ${database}.accounts GROUP BY org, source, account_id),
        account.all_logins), name) AS logins,
    arrayPushFront(arrayMap(text -> concat(account.source, ':', text), logins), lower(own_id)) AS names,
    listed -> arrayMap(text -> lowerUTF8(text), listed) AS lower_case,
    arrayFirst(found -> found <> '',
        arrayMap(own_name -> arrayFirst(entry -> has(lower_case(entry.2), own_name), catalog.people).1, names)) AS known_person
SELECT
    account.org AS org,
    account.source AS source,
    account.account_id AS account_id,
    account.login AS login,
    multiIf(
        hasAny(lower_case(catalog.bots), arrayConcat(names, logins)), 'bot',
        hasAny(lower_case(catalog.agents), arrayConcat(names, logins))
            OR (account.org, account.source, account.account_id) IN (SELECT org, source, account_id FROM ${database}.fact_agents FINAL), 'agent',
        account.kind = 'bot'
            OR ((match(name, '[-_]bot$|^(renovate|dependabot)$') OR match(account.login, '[^[:space:]]Bot$')) AND known_person = ''), 'bot',
        'human') AS kind,
    if(known_person <> '', known_person, own_id) AS person
FROM
(
    SELECT
        org, source, account_id,
        arrayReverseSort(groupArray((state.version, state.login, state.kind))) AS newest_first,
        newest_first[1].2 AS login,
        newest_first[1].3 AS kind,
        arrayMap(each -> lowerUTF8(each.2), newest_first) AS all_logins
    FROM
    (
        SELECT org, source, account_id, version, login, toString(kind) AS kind FROM ${database}.accounts FINAL
        UNION ALL
        SELECT DISTINCT org, source, assignee_id, toUInt64(0), '', 'human' FROM ${database}.issues FINAL WHERE assignee_id <> ''
        UNION ALL
        SELECT DISTINCT org, source, named_id, toUInt64(0), '', 'human'
        FROM ${database}.pull_requests FINAL ARRAY JOIN arrayPushFront(assignee_ids, author_id) AS named_id WHERE named_id <> ''
    ) AS state
    GROUP BY org, source, account_id
) AS account
LEFT JOIN
(
    SELECT
        org,
        JSONExtractKeysAndValues(document, 'people', 'Array(String)') AS people,
        JSONExtract(document, 'agents', 'Array(String)') AS agents,
        JSONExtract(document, 'bots', 'Array(String)') AS bots
    FROM ${database}.catalogs FINAL
) AS catalog ON account.org = catalog.org;
