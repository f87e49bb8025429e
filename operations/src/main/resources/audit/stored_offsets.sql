-- The audited offsets that have a row or a reject.
SELECT kafka_partition AS partition, kafka_offset AS offset FROM normalized_events WHERE ${in_range}
UNION ALL
SELECT kafka_partition, kafka_offset FROM rejected_events WHERE topic = {topic:String} AND ${in_range}
