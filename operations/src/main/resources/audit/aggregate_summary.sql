-- Counts the cells, and describes the first few that differ, earliest hours first.
SELECT
    count() AS cells,
    countIf(unverified) AS unverified_cells,
    countIf(differs) AS differing_cells,
    groupArraySortedIf({limit:UInt32})(
        format('{} {} {} {} {}: the payloads say {}, the view says {}',
            formatDateTime(hour, '%Y-%m-%dT%H:%iZ', 'UTC'), org, source, person_id, metric,
            toString(recounted), toString(stored)),
        differs) AS examples
FROM
(
    SELECT *, NOT unverified AND recounted <> stored AS differs
    FROM (${aggregate_cells})
)
