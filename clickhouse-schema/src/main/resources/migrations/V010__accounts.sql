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
-- ClickHouse plans each view again at every insert. Two habits make an insert cheaper:
--   * Write (body).field, which is planned faster than body.field.
--   * Start WHERE with the condition that drops most rows: each condition copies the payloads that pass it.
--
-- Large tables are sorted by an id that grows with time, before the repository. Their parts then hardly overlap, and FINAL
-- has little to merge.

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
