-- The tables of objects: each is filled from normalized_events by materialized views, has a version column and no
-- deduplication window. There is one row per table. `rows` is a SELECT over normalized_events with the columns of the
-- table, as its views would insert them. It bypasses the routes (V010), which store nothing.
WITH
    columns_of AS
    (
        SELECT table, groupArray(name) AS names, groupArray((name, type, default_expression)) AS definitions
        FROM system.columns
        WHERE database = '${database}' AND default_kind IN ('', 'DEFAULT')
        GROUP BY table
    ),
    (name, type, expression, selected) -> format('{} AS `{}`',
        multiIf(
            has(selected, name), format('`{}`::{}', name, type),
            -- An insert gives a column that the view does not select its default.
            expression <> '', expression,
            format('defaultValueOfTypeName(''{}'')', replaceAll(type, '''', ''''''))),
        name) AS inserted
SELECT
    target.name AS name,
    target.sorting_key AS key,
    extract(target.engine_full, 'ReplacingMergeTree\\((?:''[^'']*'', )*([^'',)]+)') AS version,
    arrayStringConcat(arrayMap(column -> format('`{}`', column), target_columns.names), ', ') AS columns,
    arrayStringConcat(
        arraySort(groupArray(format('SELECT {} FROM ({})',
            arrayStringConcat(
                arrayMap(
                    column -> inserted(column.1, column.2, column.3, view_columns.names),
                    target_columns.definitions),
                ', '),
            replaceRegexpAll(view.as_select, '\\b${database}\\.routed_\\w+', '${database}.normalized_events')))),
        ' UNION ALL ') AS rows
FROM system.tables AS view
INNER JOIN system.tables AS target
    ON target.database = view.database
    AND target.name = extract(view.create_table_query, ' TO ${database}\\.(\\w+)')
INNER JOIN columns_of AS view_columns ON view_columns.table = view.name
INNER JOIN columns_of AS target_columns ON target_columns.table = target.name
WHERE view.database = '${database}'
    AND view.engine = 'MaterializedView'
    AND has(
        (
            SELECT groupArrayArray(dependencies_table)
            FROM system.tables
            WHERE database = '${database}' AND (name = 'normalized_events' OR startsWith(name, 'routed_'))
        ),
        view.name)
    AND match(target.engine_full, 'ReplacingMergeTree\\((''[^'']*'', )*[^'')]')
    -- Only replicated tables have a window unless they set one.
    AND if(match(target.engine, '^(Replicated|Shared)'),
        match(target.engine_full, '\\breplicated_deduplication_window = 0\\b'),
        NOT match(target.engine_full, '\\bnon_replicated_deduplication_window = [1-9]'))
GROUP BY ALL
ORDER BY name
