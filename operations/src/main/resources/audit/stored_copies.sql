-- Events with more than one stored row, and the number of insert blocks that these rows came in. With one block, ClickHouse
-- accepted the same insert twice. With several, the job read the record from Kafka again.
SELECT
    min(kafka_partition) AS in_partition,
    min(kafka_offset) AS at_offset,
    count() AS rows,
    uniqExact(ingest_block) AS blocks
FROM normalized_events
WHERE ${in_range}
GROUP BY org, source, event_id
HAVING rows > 1
ORDER BY in_partition, at_offset
LIMIT {limit:UInt32}
