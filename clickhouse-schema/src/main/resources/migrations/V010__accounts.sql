-- Object tables
--
-- The files from here to V020 keep the objects that events are about: accounts, pull requests, commits and so on.
-- An event carries the whole object, so the newest event has the current object. A view turns each event row into
-- object rows; the row with the highest version wins. The version depends on the payload alone:
--
--   time of the last change in ms * 2^22 + rank * 2^19 + hash of the payload % 2^19
--
-- So events that come twice, late or in another order give the same rows. These tables need no deduplication window,
-- and can be filled again at any time: hookline refill.
--
-- ClickHouse plans a view again at every insert that brings rows to the table it reads. That takes about 10 ms for a
-- view that parses payloads. So these views read a route: a Null table named routed_*, which gets only some events.
-- A route costs 3 ms itself, so several views share one. Each view still needs its whole WHERE: the audit and the
-- refill run it over all events. That way the audit also finds a route that drops too much.
--
-- Two habits make an insert cheaper:
--   * Write (body).field, which is planned faster than body.field.
--   * Start WHERE with the condition that drops most rows: each condition copies the payloads that pass it.
--
-- Large tables are sorted by an id that grows with time, before the repository. Their parts then hardly overlap, and FINAL
-- has little to merge.

CREATE TABLE IF NOT EXISTS ${database}.routed_github_planning AS ${database}.normalized_events ENGINE = Null;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_routed_github_planning TO ${database}.routed_github_planning AS
SELECT * FROM ${database}.normalized_events
WHERE source = 'github' AND event_type IN ('membership', 'team', 'organization', 'issues');

CREATE TABLE IF NOT EXISTS ${database}.routed_github_code AS ${database}.normalized_events ENGINE = Null;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_routed_github_code TO ${database}.routed_github_code AS
SELECT * FROM ${database}.normalized_events
WHERE source = 'github'
    AND event_type IN ('pull_request', 'pull_request_review', 'pull_request_review_comment', 'issue_comment', 'push');

CREATE TABLE IF NOT EXISTS ${database}.routed_github_delivery AS ${database}.normalized_events ENGINE = Null;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_routed_github_delivery TO ${database}.routed_github_delivery AS
SELECT * FROM ${database}.normalized_events
WHERE source = 'github' AND event_type IN ('deployment_status', 'release', 'workflow_run', 'workflow_job');

CREATE TABLE IF NOT EXISTS ${database}.routed_jira AS ${database}.normalized_events ENGINE = Null;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_routed_jira TO ${database}.routed_jira AS
SELECT * FROM ${database}.normalized_events
WHERE source = 'jira';

-- Accounts that caused an event, or that an event counts for.
CREATE TABLE IF NOT EXISTS ${database}.accounts
(
    org        LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source     LowCardinality(String) COMMENT 'provider, such as github or jira',
    account_id String COMMENT 'the provider''s id of the account',
    login      String COMMENT 'login or name in the newest event',
    kind       LowCardinality(String) COMMENT 'human or bot',
    version    UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, account_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_accounts TO ${database}.accounts AS
WITH arrayJoin([(actor_id, actor_login, actor_kind), (person_id, person_login, 'human')]) AS account
SELECT
    org,
    source,
    account.1 AS account_id,
    account.2 AS login,
    account.3 AS kind,
    toUInt64(toUnixTimestamp64Milli(payload_time)) * 4194304 + cityHash64(event_id) % 4194304 AS version
FROM ${database}.normalized_events
WHERE account_id <> '';
