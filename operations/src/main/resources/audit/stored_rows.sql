-- Every stored row, including copies that FINAL hides. payload_hash is 'expired' if the retention has deleted
-- the payload, 'erased' if an erasure has changed it, and empty for any other NULL.
SELECT
    org,
    source,
    event_id,
    kafka_partition AS partition,
    kafka_offset AS offset,
    content_hash,
    late,
    if(erased, 'erased', ifNull(lower(hex(SHA256(payload))), if(payload_expired, 'expired', ''))) AS payload_hash
FROM normalized_events
WHERE ${in_range}
