-- What an issue or pull request has lost and gained in each second in which it lost a part. A part that was both added
-- and removed counts as neither.
CREATE VIEW ${database}.internal_seconds_with_removals
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider',
    object_type   LowCardinality(String) COMMENT 'issue or pull_request',
    id            UInt64 COMMENT 'the provider''s id of it',
    version_time  UInt64 COMMENT 'the second, as it is in the version of the object''s row',
    lost          Array(Tuple(String, UInt64)) COMMENT 'the kind and the hash of each removed part',
    gained_labels Array(String) COMMENT 'the added labels',
    new_assignee  String COMMENT 'an assignee that was not removed; may be empty'
) AS
SELECT
    org, source, object_type, id, version_time,
    groupArrayIf((part, value_hash), is_lost) AS lost,
    arraySort(groupArrayIf(result, is_gained AND part = 'label' AND result != '')) AS gained_labels,
    maxIf(result, (is_gained OR is_lost) AND part = 'assignee' AND NOT has(lost_accounts, CRC32(result))) AS new_assignee
FROM
(
    SELECT *, groupArrayIf(value_hash, is_lost AND part = 'assignee') OVER (PARTITION BY org, source, object_type, id, version_time) AS lost_accounts
    FROM
    (
        SELECT
            org, source, object_type, object_id AS id, toUInt64(toUnixTimestamp64Milli(at)) AS version_time, toString(part) AS part,
            value_hash, min(removed) AS is_lost, NOT max(removed) AS is_gained, max(result) AS result
        FROM ${database}.part_changes
        WHERE (org, source, object_id, identity(at)) IN (SELECT org, source, object_id, at FROM ${database}.part_changes WHERE removed)
        GROUP BY org, source, object_type, id, version_time, part, value_hash
    )
)
GROUP BY org, source, object_type, id, version_time;
