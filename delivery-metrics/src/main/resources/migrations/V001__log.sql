-- The log of the migrations of the delivery metrics, like schema_migrations.
--
-- 0.4.0 had one log for all tables. Its databases run V001 to V004 too, which find their tables and change nothing.
CREATE TABLE IF NOT EXISTS ${database}.schema_migrations_metrics
(
    version    UInt32 COMMENT 'number in the file name',
    name       String COMMENT 'name in the file name',
    checksum   String COMMENT 'SHA-256 of the file as shipped, before its placeholders are filled in',
    applied_at DateTime64(3, 'UTC') COMMENT 'when the last statement had run'
)
ENGINE = ReplacingMergeTree
ORDER BY (version, name, checksum);
