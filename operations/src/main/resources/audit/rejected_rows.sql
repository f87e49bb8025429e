-- The rejects within the audited offsets: records that produced no row, and events that were stored but not counted.
SELECT concat(org, ':', source, ':', event_id) AS identity, kafka_partition, kafka_offset, reason
FROM v_rejected_events
WHERE topic = {topic:String} AND ${in_range}
