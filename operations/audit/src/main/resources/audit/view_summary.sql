-- The number of compared cells, and the first of those that differ, earliest hours first. Cells in which the view has
-- fewer events than the table are listed separately: more events, or another average, can come from records that were
-- read from Kafka again.
SELECT
    countIf(NOT unverified) AS cells,
    countIf(differs) AS differing_cells,
    countIf(fewer) AS fewer_cells,
    groupArraySortedIf({limit:UInt32})(text, differs) AS examples,
    groupArraySortedIf({limit:UInt32})(text, fewer) AS fewer_examples
FROM
(
    SELECT
        unverified,
        NOT unverified AND (recounted <> stored OR recounted_size IS DISTINCT FROM stored_size) AS differs,
        differs AND stored < recounted AS fewer,
        format('{} {} {} {}: the rows say {} events of {} bytes on average, the view says {} of {}',
            formatDateTime(hour, '%Y-%m-%dT%H:%iZ', 'UTC'), org, source, event_type,
            toString(recounted), ifNull(toString(recounted_size), 'no'),
            toString(stored), ifNull(toString(stored_size), 'no')) AS text
    FROM (${view_cells})
)
