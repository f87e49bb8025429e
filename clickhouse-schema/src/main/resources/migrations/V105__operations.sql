-- hookline: skip after V043
-- What reconciliation, audits, backups, erasures and recoveries record. V104__events.sql explains the settings.

-- What `hookline reconcile` has found in the providers' lists of deliveries. All times are the provider's.
CREATE TABLE IF NOT EXISTS ${database}.hook_checks
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github',
    hook          String COMMENT 'the provider''s id of the webhook, or app',
    checked_from  DateTime('UTC') COMMENT 'start of the time that was compared without a gap',
    checked_until DateTime('UTC') COMMENT 'its end; the row with the latest one wins',
    kept_from     DateTime('UTC') COMMENT 'older deliveries could no longer be sent again'
)
ENGINE = ReplacingMergeTree(checked_until)
ORDER BY (org, source, hook)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- The deliveries that `hookline reconcile` has found missing, with a row for each step of their way back.
CREATE TABLE IF NOT EXISTS ${database}.missed_deliveries
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    hook         String COMMENT 'the provider''s id of the webhook, or app',
    event_id     String COMMENT 'the event that had no row',
    step         LowCardinality(String) COMMENT 'found, redelivered or arrived',
    delivered_at DateTime('UTC') COMMENT 'oldest attempt in the provider''s list'
)
ENGINE = ReplacingMergeTree
ORDER BY (org, source, hook, event_id, step, delivered_at)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- The results of `hookline audit` and of the worker's audits, one row each. docs/reference/audit.md defines the numbers.
-- Read it through v_audits.
CREATE TABLE IF NOT EXISTS ${database}.audits
(
    audited_at           DateTime64(3, 'UTC') COMMENT 'when the audit ended',
    since                Nullable(DateTime64(3, 'UTC')) COMMENT 'the time from which records were compared; NULL for all',
    ok                   Bool COMMENT 'whether it was settled, and found nothing wrong; a manual one must also have compared something',
    settled              Bool COMMENT 'whether the job had processed everything; if not, the numbers are preliminary',
    accepted             UInt64 COMMENT 'different identities in Kafka',
    rejected             UInt64 COMMENT 'records in rejected_events',
    late                 UInt64 COMMENT 'rows that came too late for their hour',
    rows                 UInt64 COMMENT 'rows in v_events',
    lost                 UInt64 COMMENT 'identities in Kafka with neither a row nor a rejected record',
    invented             UInt64 COMMENT 'rows whose identity or offset is not in Kafka',
    duplicates           UInt64 COMMENT 'identities with more than one row in v_events',
    payload_mismatch     UInt64 COMMENT 'stored rows that differ from their record',
    physical_duplicates  UInt64 COMMENT 'stored rows beyond the first of each identity',
    expired              UInt64 COMMENT 'events that were on time and found the state of their hour removed',
    aggregate_cells      UInt64 COMMENT 'numbers of people''s hours that were compared',
    unverified_cells     UInt64 COMMENT 'those that could not be counted again',
    aggregate_difference UInt64 COMMENT 'those that differ',
    view_cells           UInt64 COMMENT 'numbers of v_events_by_hour that were compared',
    view_difference      UInt64 COMMENT 'those that differ',
    object_rows          UInt64 COMMENT 'objects that were compared, such as pull requests',
    object_difference    UInt64 COMMENT 'those whose row is not the newest that the events give',
    unverified_objects   UInt64 COMMENT 'those whose event has no stored payload that its provider can read',
    fact_difference      UInt64 COMMENT 'facts that are wrong, missing or surplus',
    unverified_scopes    UInt64 COMMENT 'scopes of facts that kept changing during the comparison',
    report               String COMMENT 'the whole report as JSON, with the offsets and examples' CODEC(ZSTD(3)),
    started_at           DateTime64(3, 'UTC') COMMENT 'when the audit took its offsets',
    topic_id             LowCardinality(String) COMMENT 'Kafka''s id of the topic that the offsets belong to',
    continuous           Bool COMMENT 'whether the worker ran it, on the records after the last passed audit',
    after_gap            Bool COMMENT 'whether Kafka had lost records that no audit had compared',
    complete_until       Nullable(DateTime64(3, 'UTC')) COMMENT 'all earlier records are audited; NULL if it failed or left some out'
)
ENGINE = ReplacingMergeTree
ORDER BY audited_at
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1;

-- The backups that were started from this data. A row is inserted first, so each backup holds its own.
-- If the newest backup is not here, the database was lost or replaced since, and must not be backed up over it.
-- The list of complete backups is not in ClickHouse: see 'hookline backup list'.
CREATE TABLE IF NOT EXISTS ${database}.started_backups
(
    name String COMMENT 'start of the backup in UTC, such as 20260301T020000.123Z'
)
ENGINE = ReplacingMergeTree
ORDER BY name
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- What `hookline erase` has erased. docs/operate/personal-data.md explains it. The key is not in ClickHouse.
CREATE TABLE IF NOT EXISTS ${database}.erasures
(
    key_id  String COMMENT 'identifies the key, so that a wrong one is noticed',
    hash    String COMMENT 'HMAC-SHA256 of the erased string in lower case, in hex',
    length  UInt32 COMMENT 'length of that string; text of other lengths need not be hashed',
    is_word Bool COMMENT 'whether it is also an ordinary word, and is replaced only where it names a person'
)
ENGINE = ReplacingMergeTree
ORDER BY (key_id, hash, is_word)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- How far each partition is free of erased strings, so that the next sweep reads only newer rows.
CREATE TABLE IF NOT EXISTS ${database}.erasure_sweeps
(
    partition String COMMENT 'name and UUID of the table, and id of the partition',
    erasures  String COMMENT 'hash of all erasures that the sweep knew',
    block     Int64 COMMENT 'number of the last insert that it covered',
    swept_at  DateTime64(3, 'UTC') DEFAULT now64(3) COMMENT 'when it ended'
)
ENGINE = ReplacingMergeTree(swept_at)
ORDER BY partition
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- Where 'hookline recover' has found Kafka's log truncated. A repeated recovery may add a row for the same truncation.
CREATE TABLE IF NOT EXISTS ${database}.log_truncations
(
    topic_id        LowCardinality(String) COMMENT 'Kafka''s id of the topic',
    kafka_partition Int32 COMMENT 'the truncated partition',
    kafka_offset    Int64 COMMENT 'the first offset that is known to have lost its record',
    missing_from    DateTime64(3, 'UTC') COMMENT 'when the last event before that offset was received; 1970-01-01 00:00:00 if unknown',
    found_at        DateTime64(3, 'UTC') COMMENT 'when the recovery found the truncation'
)
ENGINE = ReplacingMergeTree
ORDER BY (topic_id, kafka_partition, kafka_offset, found_at)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
