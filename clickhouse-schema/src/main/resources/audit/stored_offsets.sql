-- The audited offsets that have a row or a reject.
SELECT kafka_partition, kafka_offset FROM ${database}.normalized_events WHERE ${in_range}
UNION ALL
SELECT kafka_partition, kafka_offset FROM ${database}.rejected_events WHERE topic = ${topic} AND ${in_range}
