-- Whether the data needs 'hookline recover'. The newest row holds, so the rows of a restored backup change nothing.
CREATE TABLE IF NOT EXISTS ${database}.recovery_state
(
    state      LowCardinality(String) COMMENT 'DATABASE_LOST, UNFINISHED or RECOVERED',
    changed_at DateTime64(3, 'UTC') COMMENT 'when the state began; later than in every earlier row, even if the clock was set back'
)
ENGINE = ReplacingMergeTree(changed_at)
ORDER BY tuple()
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
