-- hookline: skip after V043
-- The tables that the job fills with events. normalized_events explains the settings of all tables.

-- One row per event. Read it through v_events.
--
-- A replay writes rows again. ReplacingMergeTree merges the copies, because key and partition depend on the
-- event's identity and payload alone. The key has payload_time and not event_time: event_time may be the
-- time of receipt, which differs between copies.
--
-- The default codec, LZ4, cannot shrink hex digits or slowly changing numbers, so those columns have ZSTD. Its level 3
-- would store a tenth less for a payload, but needs half as much CPU again at each insert and merge.
CREATE TABLE IF NOT EXISTS ${database}.normalized_events
(
    org               LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source            LowCardinality(String) COMMENT 'provider, such as github or jira',
    event_type        LowCardinality(String) COMMENT 'event type as the provider names it, such as pull_request',
    action            LowCardinality(String) COMMENT 'what happened to the object, such as opened; empty if the payload has none',
    event_id          String COMMENT 'identifies the event within org and source' CODEC(ZSTD(1)),
    delivery_id       String COMMENT 'the provider''s id of the delivery; empty if it sends none' CODEC(ZSTD(1)),
    hook_id           String COMMENT 'the provider''s id of the webhook; empty if it sends none',
    repo_id           UInt64 COMMENT 'GitHub: repository id; Jira: project id; 0 if there is none',
    repo_name         String COMMENT 'GitHub: repository name; Jira: project key; may change over time',
    actor_id          String COMMENT 'account that caused the event; empty if unknown',
    actor_login       String COMMENT 'login or name of that account; may change over time',
    actor_kind        LowCardinality(String) COMMENT 'human, bot, ghost (deleted account) or none',
    entity_id         String COMMENT 'object that the event is about, such as pull_request:1234; empty if unknown',
    payload_time      DateTime64(3, 'UTC') COMMENT 'when it happened according to the payload; 1970-01-01 00:00:00 if the payload has no time',
    event_time        DateTime64(3, 'UTC') COMMENT 'payload_time, or received_at if the payload has no time',
    event_time_source LowCardinality(String) COMMENT 'payload, received (no time in the payload) or future (more than a day ahead); only payload feeds metrics',
    received_at       DateTime64(3, 'UTC') COMMENT 'when the gateway received the delivery' CODEC(ZSTD(1)),
    late              UInt8 COMMENT '1 if received 4 days or more after the end of its hour; employee_metrics_hourly does not include it then',
    content_hash      String COMMENT 'SHA-256 of the request body, in hex' CODEC(ZSTD(1)),
    topic_id          LowCardinality(String) COMMENT 'Kafka''s id of the topic; a recreated topic has a new one, and uses the offsets again',
    kafka_partition   Int32 COMMENT 'partition of the Kafka record' CODEC(ZSTD(1)),
    kafka_offset      Int64 COMMENT 'offset of the Kafka record' CODEC(ZSTD(1)),
    person_id         String COMMENT 'account whose metrics the event feeds; empty if it feeds none',
    person_login      String COMMENT 'login or name of that account; may change over time',
    contributions     Map(LowCardinality(String), Int64) COMMENT 'metric and the amount that the event adds to it',
    hourly_off        UInt8 COMMENT '1 if hourly activity per person was switched off; person_id and person_login are empty then',
    import_keys       Array(Int64) COMMENT 'hashes by which an import recognises the event; empty if its type is not imported',
    payload           Nullable(String) COMMENT 'JSON of the event; NULL if the body is over 1 MiB, or has expired' CODEC(ZSTD(1)),
    payload_expired   UInt8 DEFAULT 0 COMMENT '1 if the retention has deleted the payload',
    payload_size      UInt64 COMMENT 'size of the request body in bytes',
    ingest_block      UUID COMMENT 'insert block that wrote the row',
    version           UInt64 COMMENT '2^63 - received_at in ms: of several copies the one received first wins' CODEC(ZSTD(1)),
    erased            Bool DEFAULT false COMMENT 'whether an erasure has changed the payload, which then differs from the Kafka record',
    -- The worker's audit finds new rows, their hours, and the row of a redelivery.
    INDEX by_offset kafka_offset TYPE minmax GRANULARITY 1,
    INDEX by_hour toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC') TYPE minmax GRANULARITY 1,
    INDEX by_event_id event_id TYPE bloom_filter(0.001) GRANULARITY 1,
    -- The sink searches for blocks that it has sent.
    INDEX by_ingest_block ingest_block TYPE bloom_filter GRANULARITY 1,
    -- Reconciliation reads the recent events, and the retention searches for old payloads.
    INDEX by_received_at received_at TYPE minmax GRANULARITY 1,
    INDEX by_payload_expired payload_expired TYPE minmax GRANULARITY 1,
    -- The search finds a delivery by its event id or delivery id.
    INDEX by_delivery_id delivery_id TYPE bloom_filter(0.001) GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version)
PARTITION BY toYYYYMM(payload_time)
ORDER BY (org, source, event_type, payload_time, event_id)
SETTINGS
    -- The server drops a block that is sent again, as long as it is among the last 10,000 of all writers.
    -- A plain MergeTree keeps no such log by default.
    non_replicated_deduplication_window = 10000,
    -- Refuse inserts while the disk has less than 256 MiB free; the sink repeats them. The embedded engine
    -- (26.7.2) acknowledges a block of empty files if the disk is full while it writes.
    min_free_disk_bytes_to_perform_insert = 268435456,
    -- Each row keeps the number of its insert through merges, by which the worker finds new rows.
    enable_block_number_column = 1,
    -- A merge of events decompresses all payloads, so it waits for about ten parts instead of five.
    merge_selector_base = 10,
    -- A wide part has over a hundred files to sync. By default, about a thousand events make a part wide.
    min_bytes_for_wide_part = 67108864,
    -- The table gets many small inserts. By default, ClickHouse leaves all but one of the small parts out of a
    -- merge, so it would rewrite a part of up to about 1 MB once for each insert.
    merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- Kafka records that became no row, and events that were not counted, each with the reason. Read it through
-- v_rejected_events.
--
-- The key is the position in Kafka, so a record that is read again gives an equal row. It also has record_hash,
-- because a truncated log uses its offsets again. The table is not partitioned: it has few rows, and some have no time.
CREATE TABLE IF NOT EXISTS ${database}.rejected_events
(
    topic           LowCardinality(String) COMMENT 'Kafka topic',
    topic_id        LowCardinality(String) COMMENT 'Kafka''s id of the topic; a recreated topic has a new one, and uses the offsets again',
    kafka_partition Int32 COMMENT 'partition of the Kafka record',
    kafka_offset    Int64 COMMENT 'offset of the Kafka record',
    reason          LowCardinality(String) COMMENT 'why, as a constant such as malformed_body',
    detail          String COMMENT 'what was wrong, as a sentence',
    org             String COMMENT 'organisation; empty, like the columns up to content_hash, if the record could not be read that far',
    source          String COMMENT 'provider, such as github or jira',
    event_type      String COMMENT 'event type as the provider names it',
    event_id        String COMMENT 'identifies the event within org and source',
    delivery_id     String COMMENT 'the provider''s id of the delivery',
    hook_id         String COMMENT 'the provider''s id of the webhook',
    received_at     DateTime64(3, 'UTC') COMMENT 'when the gateway received the delivery; 1970-01-01 00:00:00 if unknown',
    content_hash    String COMMENT 'SHA-256 of the request body, in hex',
    payload         Nullable(String) COMMENT 'value of the Kafka record; NULL if it is over 1 MiB, or has expired' CODEC(ZSTD(3)),
    payload_expired UInt8 DEFAULT 0 COMMENT '1 if the retention has deleted the payload',
    payload_size    UInt64 COMMENT 'size of that value in bytes',
    ingest_block    UUID COMMENT 'insert block that wrote the row',
    version         UInt64 COMMENT 'always 0: all copies are equal',
    record_hash     UInt64 MATERIALIZED sipHash64(event_id, received_at, content_hash, payload_size) COMMENT 'distinguishes two records that had the same offset',
    INDEX by_ingest_block ingest_block TYPE bloom_filter GRANULARITY 1,
    INDEX by_event_id event_id TYPE bloom_filter(0.001) GRANULARITY 1,
    INDEX by_delivery_id delivery_id TYPE bloom_filter(0.001) GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version)
PRIMARY KEY (topic, topic_id, kafka_partition, kafka_offset, reason)
ORDER BY (topic, topic_id, kafka_partition, kafka_offset, reason, record_hash)
SETTINGS non_replicated_deduplication_window = 10000, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- What 'hookline rejects' has done. It is a table of its own, because the audit needs every rejected row, and
-- the job writes that row again when it reads the log again.
CREATE TABLE IF NOT EXISTS ${database}.reject_decisions
(
    topic           LowCardinality(String) COMMENT 'Kafka topic',
    topic_id        LowCardinality(String) COMMENT 'Kafka''s id of the topic',
    kafka_partition Int32 COMMENT 'partition of the rejected record',
    kafka_offset    Int64 COMMENT 'offset of the rejected record',
    reason          LowCardinality(String) COMMENT 'why it was rejected',
    event_id        String COMMENT 'the event of the rejected record',
    decision        Enum8('dropped' = 1, 'replayed' = 2) COMMENT 'if there are both, replayed counts',
    decided_at      DateTime64(3, 'UTC') DEFAULT now64(3) COMMENT 'when the command ran'
)
ENGINE = ReplacingMergeTree
ORDER BY (topic, topic_id, kafka_partition, kafka_offset, reason, event_id, decision)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

-- What each person did in each hour. Read it through v_employee_metrics_hourly.
--
-- The job writes the whole hour again whenever it grows. The row with the highest version wins, in whatever
-- order the rows arrive.
CREATE TABLE IF NOT EXISTS ${database}.employee_metrics_hourly
(
    org                  LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source               LowCardinality(String) COMMENT 'provider, such as github or jira',
    person_id            String COMMENT 'the provider''s id of the account; v_accounts has its name',
    hour                 DateTime64(3, 'UTC') COMMENT 'start of the hour in which the events happened',
    pr_opened            Int64 COMMENT 'pull requests opened',
    pr_merged            Int64 COMMENT 'own pull requests that were merged',
    pr_closed_unmerged   Int64 COMMENT 'own pull requests that were closed without a merge',
    reviews              Int64 COMMENT 'reviews submitted',
    review_comments      Int64 COMMENT 'comments on the code of a pull request',
    review_latency_ms    Int64 COMMENT 'sum over the measured reviews: ms from opening the pull request to the review',
    review_latency_count Int64 COMMENT 'number of measured reviews, to compute the average',
    issues_created       Int64 COMMENT 'issues created',
    issues_resolved      Int64 COMMENT 'issues closed (GitHub) or resolved (Jira)',
    events               UInt64 COMMENT 'events that this row adds up',
    ingest_block         UUID COMMENT 'insert block that wrote the row',
    version              UInt64 COMMENT '(epoch << 48) + events: the row with more events wins; a rebuild uses a higher epoch',
    INDEX by_ingest_block ingest_block TYPE bloom_filter GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version)
PARTITION BY toYYYYMM(hour)
ORDER BY (org, source, person_id, hour)
SETTINGS non_replicated_deduplication_window = 10000, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- Number of events by type and hour, counted by views/fill_events_by_hour.sql while rows are inserted. Read it
-- through v_events_by_hour.
--
-- A materialized view sees the rows of one insert, not the table. To count a repeated insert only once, each
-- insert block has a row of its own: the same block writes the same row again, and FINAL keeps one.
-- sink-clickhouse/docs/materialized-views.md explains this form, and how to fill the table again.
--
-- The table is not partitioned. The deduplication window counts blocks of all partitions of a table, so a
-- table with more partitions than normalized_events would forget blocks earlier.
CREATE TABLE IF NOT EXISTS ${database}.events_by_hour
(
    org              LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source           LowCardinality(String) COMMENT 'provider, such as github or jira',
    event_type       LowCardinality(String) COMMENT 'event type as the provider names it',
    hour             DateTime64(3, 'UTC') COMMENT 'start of the hour of event_time',
    ingest_block     UUID COMMENT 'insert block that brought these events',
    events           UInt64 COMMENT 'number of events',
    payload_size_avg AggregateFunction(avg, UInt64) COMMENT 'average payload size in bytes, as a state (sum and count) that avgMerge reads',
    INDEX by_ingest_block ingest_block TYPE bloom_filter GRANULARITY 1
)
ENGINE = ReplacingMergeTree
ORDER BY (org, source, event_type, hour, ingest_block)
SETTINGS non_replicated_deduplication_window = 10000, min_free_disk_bytes_to_perform_insert = 268435456,
    merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;
