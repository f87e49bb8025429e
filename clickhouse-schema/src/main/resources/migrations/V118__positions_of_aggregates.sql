-- Where each current state and rollup was when the worker last stopped in order, so that it need not be rebuilt.
-- Like the tables that it describes, it is neither backed up nor readable by the analyst, because of its name.
CREATE TABLE IF NOT EXISTS ${database}.typed__positions
(
    name     String COMMENT 'the table that stores the current state or the rollup',
    position String COMMENT 'JSON with the block numbers of that table and of its typed table, and a checksum of their rows'
)
ENGINE = ReplacingMergeTree
ORDER BY name
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
