-- The labels and other parts that events have added to or removed from an issue or pull request.
CREATE TABLE IF NOT EXISTS ${database}.part_changes
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider',
    event_id     String COMMENT 'event that this row comes from',
    version      UInt64 COMMENT 'the row with the highest version wins',
    object_type  LowCardinality(String) COMMENT 'issue or pull_request',
    object_id    UInt64 COMMENT 'the provider''s id of it',
    at           DateTime64(3, 'UTC') COMMENT 'its time of modification',
    part         LowCardinality(String) COMMENT 'label, assignee, type or milestone',
    value_hash   UInt64 COMMENT 'CRC-32 of the label or of the account''s id; 0 for other parts',
    removed      Bool COMMENT 'whether it was removed, and not added',
    result       String COMMENT 'the added label, or the assignee afterwards; may be empty',
    ingest_block UUID COMMENT 'insert block that wrote the row'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, object_type, object_id, at, part, value_hash, removed)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;
