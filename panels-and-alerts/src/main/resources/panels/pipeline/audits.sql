-- title: Audits
-- order: 650
-- chart: table
-- about: The newest audit, and earlier ones that had new events. An audit checks that each accepted event is stored exactly once, by comparing events in Kafka with rows in ClickHouse, for all organisations. "Records" says which part of Kafka it read. Each compared event was stored, dropped as a duplicate, rejected or lost. The worker runs audits, and so does "hookline audit".
-- The offsets count every record. `accepted` counts identities, so it does not add up with `rejected`.
WITH arraySum(mapValues(JSONExtract(report, 'to_offsets', 'Map(String, Int64)')))
    - arraySum(mapValues(JSONExtract(report, 'from_offsets', 'Map(String, Int64)'))) AS offsets
SELECT
    audited_at,
    multiIf(NOT settled, 'not settled', ok, 'good', accepted + rows + invented + table_difference = 0, 'nothing to compare', 'wrong') AS result,
    multiIf(after_gap, 'new, after a gap', continuous, 'new', ifNull(formatDateTime(since, 'since %F %R UTC'), 'all')) AS records,
    greatest(offsets, toInt64(accepted)) AS events_compared,
    rows AS stored,
    -- Before an audit has settled, the remainder may still wait in Kafka.
    if(settled, greatest(events_compared - rows - rejected - lost, 0), NULL) AS duplicates_dropped,
    rejected,
    lost,
    duplicates AS stored_twice,
    invented + payload_mismatch + physical_duplicates + expired
        + aggregate_difference + view_difference + object_difference + table_difference + fact_difference AS differences
FROM v_audits
WHERE audited_at >= {from:DateTime64(3, 'UTC')} AND audited_at < {to:DateTime64(3, 'UTC')}
    AND (accepted > 0 OR table_difference > 0 OR after_gap OR NOT continuous OR result = 'wrong'
        OR audited_at = (SELECT max(audited_at) FROM v_audits))
ORDER BY audited_at DESC
LIMIT 20
