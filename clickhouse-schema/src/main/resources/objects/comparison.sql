-- Compares one table of objects with the events: for each object the newest row in the table with the newest that the
-- views would make of v_events. A row is reduced to one number, its version followed by a hash of its values. So the
-- memory depends on the number of objects alone.
SELECT
    count() AS objects,
    countIf(differs) AS differing_objects,
    arraySort(groupArrayIf(${limit})(text, differs)) AS examples
FROM
(
    SELECT
        maxIf(row, from_table) AS stored, -- 0 if there is none
        maxIf(row, NOT from_table) AS expected,
        stored <> expected AS differs,
        bitShiftRight(stored, 64) AS stored_version,
        bitShiftRight(expected, 64) AS expected_version,
        format('{} {}', toString(object), multiIf(
            stored = 0 OR stored_version < expected_version,
                format('lacks version {}', toString(expected_version)),
            expected = 0 OR stored_version > expected_version,
                format('has version {}, which no event has', toString(stored_version)),
            format('has other values than its event in version {}', toString(stored_version)))) AS text
    FROM
    (
        SELECT
            (${key}) AS object,
            bitShiftLeft(toUInt128(reinterpretAsUInt64(${version})), 64) + sipHash64((${columns})) AS row,
            from_table
        FROM
        (
            SELECT ${columns}, 1 AS from_table FROM ${database}.${table} FINAL
            UNION ALL
            SELECT ${columns}, 0 AS from_table FROM (${rows})
        )
    )
    GROUP BY object
    -- With a part of the events, an object or a newer version may come from the other part.
    HAVING NOT ${partial} OR (expected <> 0 AND stored_version <= expected_version)
)
