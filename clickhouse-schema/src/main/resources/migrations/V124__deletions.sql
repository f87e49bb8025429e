-- What users and the retention have deleted, so that every repair deletes it again and the audit sees no loss in it.
CREATE TABLE IF NOT EXISTS ${database}.deletions
(
    id           UUID COMMENT 'identifies the record, and has the time at which it was made',
    kind         LowCardinality(String) COMMENT 'CHOSEN: only its deleted_events; BEFORE: also all with an event_time before until; ALL: also all that were received before until',
    org          String COMMENT 'organisation',
    source       String COMMENT 'source; empty for all',
    until        DateTime64(3, 'UTC') COMMENT 'the limit of BEFORE and ALL',
    events       UInt64 COMMENT 'number of its rows in deleted_events',
    needed_until DateTime64(3, 'UTC') COMMENT 'a deletion of the events before a later day replaces this record'
)
ENGINE = ReplacingMergeTree
ORDER BY id
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- Two hashes of each deleted event's identity, which together are too long to collide.
CREATE TABLE IF NOT EXISTS ${database}.deleted_events
(
    identity  UInt64 COMMENT 'xxHash64 of org:source:event_id, as the audit computes it',
    event_key UInt64 COMMENT 'as in event_keys',
    deletion  UUID COMMENT 'its record in deletions; without one, the row belongs to a preview and means nothing'
)
ENGINE = ReplacingMergeTree
ORDER BY (identity, event_key, deletion)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
