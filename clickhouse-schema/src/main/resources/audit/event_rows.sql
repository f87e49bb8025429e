-- Events as readers see them. An offset of an earlier topic is given as -1: it is in no range.
SELECT org, source, event_id, kafka_partition, if(${in_topic}, kafka_offset, -1) AS offset_in_topic, content_hash, late
FROM ${database}.v_events
WHERE ${condition}
