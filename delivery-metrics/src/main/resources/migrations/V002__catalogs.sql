-- The settings of the tables are explained in the pipeline's V104__events.sql.

-- What an organisation says about itself: hookline catalog apply. The guide to the catalog describes the file.
CREATE TABLE IF NOT EXISTS ${database}.catalogs
(
    org      LowCardinality(String) COMMENT 'organisation',
    document String COMMENT 'the applied file, as JSON',
    version  UInt64 COMMENT 'number of the change: the newest one applies'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY org
SETTINGS non_replicated_deduplication_window = 10000, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1;
