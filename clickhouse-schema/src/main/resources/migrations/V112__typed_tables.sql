-- The events that each typed table has once had completely. Each of them gets its row before its payload is deleted,
-- so such an event with neither a row nor a payload shows that the table has lost values.
CREATE TABLE IF NOT EXISTS ${database}.table_backfills
(
    table_uuid UUID COMMENT 'the typed table; a table that is created again has a new UUID',
    sources    Array(String) COMMENT 'its sources when a backfill last finished',
    types      Array(String) COMMENT 'its event types at that time; empty for all',
    revision   UInt64 COMMENT 'the revision of its definition at that time'
)
ENGINE = ReplacingMergeTree(revision)
ORDER BY table_uuid
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

ALTER TABLE ${database}.audits
    ADD COLUMN IF NOT EXISTS table_rows UInt64 COMMENT 'events that were compared with their row in a typed table',
    ADD COLUMN IF NOT EXISTS table_difference UInt64 COMMENT 'rows of typed tables that are missing, surplus or wrong';
