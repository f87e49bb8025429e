-- Counts the compared cells, and describes the first few that differ, earliest hours first.
SELECT
    countIf(NOT unverified) AS cells,
    countIf(unverified) AS unverified_cells,
    countIf(differs) AS differing_cells,
    groupArraySortedIf({limit:UInt32})(text, differs) AS examples
FROM
(
    SELECT
        unverified,
        NOT unverified AND (recounted <> stored OR recounted_size IS DISTINCT FROM stored_size) AS differs,
        format('{} {} {} {}: the rows say {} events of {} bytes on average, the view says {} of {}',
            formatDateTime(hour, '%Y-%m-%dT%H:%iZ', 'UTC'), org, source, event_type,
            toString(recounted), ifNull(toString(recounted_size), 'no'),
            toString(stored), ifNull(toString(stored_size), 'no')) AS text
    FROM (${view_cells})
)
