-- title: Audits
-- order: 650
-- chart: table
-- about: Whether each accepted event is stored exactly once. An audit compares events in Kafka with rows in ClickHouse, for all organisations. "Records" says which part of Kafka it read. The worker runs audits, and so does "hookline audit". The newest audit comes first.
SELECT
    audited_at,
    multiIf(NOT settled, 'not settled', ok, 'good', accepted + rows + invented = 0, 'nothing to compare', 'wrong') AS result,
    multiIf(after_gap, 'new, after a gap', continuous, 'new', ifNull(formatDateTime(since, 'since %F %R UTC'), 'all')) AS records,
    accepted AS events_compared,
    rows,
    lost,
    duplicates,
    invented + payload_mismatch + aggregate_difference + view_difference + object_difference + fact_difference AS differences
FROM v_audits
WHERE audited_at >= {from:DateTime64(3, 'UTC')} AND audited_at < {to:DateTime64(3, 'UTC')}
    AND (accepted > 0 OR after_gap OR NOT continuous)
ORDER BY audited_at DESC
LIMIT 20
