-- Brings the tables of 0.4.0 to the baseline. It changes nothing in a new database.

ALTER TABLE ${database}.workflow_runs ADD COLUMN IF NOT EXISTS
    workflow_id UInt64 COMMENT 'the provider''s id of the workflow; 0 if it sends none' AFTER workflow;

-- An account keeps a row for each login that it has had. ClickHouse can extend a sorting key only by a new column.
ALTER TABLE ${database}.accounts
    ADD COLUMN IF NOT EXISTS key_login String COMMENT 'the login again, for the sorting key; empty in rows of 0.4.0 and earlier' AFTER kind,
    MODIFY ORDER BY (org, source, account_id, key_login);

ALTER TABLE ${database}.accounts
    COMMENT COLUMN IF EXISTS login 'login or name; the current one has the highest version';

INSERT INTO ${database}.accounts (org, source, event_id, version, account_id, login, kind, key_login, ingest_block)
SELECT org, source, event_id, version, account_id, login, kind, login, ingest_block
FROM ${database}.accounts FINAL WHERE key_login <> login;

-- The events still name the former logins, even if their payloads are gone. The version is the lowest one of the event's time.
INSERT INTO ${database}.accounts (org, source, event_id, version, account_id, login, kind, key_login)
SELECT
    org, source, argMax(event_id, payload_time), bitShiftLeft(toUInt64(greatest(0, toUnixTimestamp64Milli(max(payload_time)))), 20),
    actor_id, actor_login, argMax(actor_kind, payload_time), actor_login
FROM ${database}.normalized_events
WHERE actor_id <> '' AND event_time_source <> 'future'
GROUP BY org, source, actor_id, actor_login;

-- This changes only the metadata. The existing parts get the codecs when they are merged.
ALTER TABLE ${database}.normalized_events
    MODIFY COLUMN event_id CODEC(ZSTD(1)),
    MODIFY COLUMN delivery_id CODEC(ZSTD(1)),
    MODIFY COLUMN received_at CODEC(ZSTD(1)),
    MODIFY COLUMN content_hash CODEC(ZSTD(1)),
    MODIFY COLUMN kafka_partition CODEC(ZSTD(1)),
    MODIFY COLUMN kafka_offset CODEC(ZSTD(1)),
    MODIFY COLUMN payload CODEC(ZSTD(1)),
    MODIFY COLUMN version CODEC(ZSTD(1));
