-- The tables by which Hookline notices that stored rows have vanished. V104__events.sql explains the settings.

-- A hash of each event that was ever stored, written by views/fill_event_keys.sql. A key without an event is a loss.
-- Rows are only added, so neither a recovery nor a restore can remove the evidence.
CREATE TABLE IF NOT EXISTS ${database}.event_keys
(
    ingest_block    UUID COMMENT 'insert block that wrote the row',
    payload_time    DateTime64(3, 'UTC') COMMENT 'as in normalized_events' CODEC(Delta, ZSTD(1)),
    event_key       UInt64 COMMENT 'sipHash64(org, source, event_id)',
    accepted_writes UInt32 COMMENT '0 in a row that records a write of the event; in a row that accepts its loss, the number of writes until then'
)
ENGINE = ReplacingMergeTree
PARTITION BY toYYYYMM(payload_time)
ORDER BY (ingest_block, payload_time, event_key)
SETTINGS non_replicated_deduplication_window = 10000, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

INSERT INTO ${database}.event_keys (ingest_block, payload_time, event_key)
SELECT ingest_block, payload_time, sipHash64(org, source, event_id) FROM ${database}.normalized_events
SETTINGS max_partitions_per_insert_block = 0;

-- The last comparison of each partition of normalized_events with event_keys.
CREATE TABLE IF NOT EXISTS ${database}.loss_checks
(
    month       UInt32 COMMENT 'partition of normalized_events, such as 202603',
    lost        UInt64 COMMENT 'events that have vanished, and whose loss is not accepted',
    accepted    UInt64 COMMENT 'events that have vanished, and whose loss is accepted',
    event_rows  Int64 COMMENT 'rows in the parts of normalized_events before the comparison',
    key_rows    Int64 COMMENT 'rows in the parts of event_keys at the same time',
    last_delete Int64 COMMENT 'highest data version of a part with a lightweight delete; 0 if there was none',
    checked_at  DateTime64(3, 'UTC') COMMENT 'when the comparison began; later than in every earlier row, even if the clock was set back'
)
ENGINE = ReplacingMergeTree(checked_at)
ORDER BY month
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- The detached parts that were found in the other tables that the job fills.
CREATE TABLE IF NOT EXISTS ${database}.detached_part_checks
(
    table_name  String COMMENT 'table of the part',
    part        String COMMENT 'name in system.detached_parts',
    modified_at DateTime('UTC') COMMENT 'distinguishes two parts that had the same name',
    resolved    UInt8 COMMENT '1 if the part took no rows with it, or if the loss was repaired or accepted'
)
ENGINE = ReplacingMergeTree(resolved)
ORDER BY (table_name, part, modified_at)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- The complete backups during which no loss was open. The newest one repairs a loss.
CREATE TABLE IF NOT EXISTS ${database}.intact_backups
(
    name String COMMENT 'as in started_backups'
)
ENGINE = ReplacingMergeTree
ORDER BY name
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
