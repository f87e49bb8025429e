-- The files of the users' tables that 'hookline migrate' could not apply, for the status.
-- The newest row holds, so the rows of a restored backup change nothing.
CREATE TABLE IF NOT EXISTS ${database}.refused_files
(
    files      Array(String) COMMENT 'the path of each file, or of a folder that could not be applied',
    messages   Array(String) COMMENT 'for each file, the reason and what to do; it quotes no payload',
    changed_at DateTime64(3, 'UTC') COMMENT 'later than in every earlier row, even if the clock was set back'
)
ENGINE = ReplacingMergeTree(changed_at)
ORDER BY tuple()
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
