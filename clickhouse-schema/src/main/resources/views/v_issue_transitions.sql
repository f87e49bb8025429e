-- Changes of the status and of the resolution of issues.
CREATE MATERIALIZED VIEW ${database}.v_issue_transitions REFRESH EVERY 30 SECOND
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github or jira',
    issue_key     String COMMENT 'such as acme/shop#12 or SHOP-12',
    id            UInt64 COMMENT 'the provider''s id of the issue',
    at            DateTime64(3, 'UTC') COMMENT 'when it changed',
    field         LowCardinality(String) COMMENT 'status or resolution',
    from_id       Nullable(String) COMMENT 'value before; Jira: its id; NULL if there was none',
    to_id         Nullable(String) COMMENT 'value after; Jira: its id; NULL if there is none',
    from_name     Nullable(String) COMMENT 'name of the value before',
    to_name       Nullable(String) COMMENT 'name of the value after',
    from_category LowCardinality(Nullable(String)) COMMENT 'category of the status before: new, indeterminate (in progress) or done; NULL if unknown',
    to_category   LowCardinality(Nullable(String)) COMMENT 'category of the status after',
    from_seconds  Int64 COMMENT 'how long it had the value before'
)
ENGINE = MergeTree ORDER BY (org, at, id) EMPTY AS
WITH
    changes AS
    (
        SELECT
            * REPLACE (
                org::String AS org, source::String AS source, field::String AS field, to_category::String AS to_category),
            cityHash64(org, source, issue_id) AS issue, cityHash64(org, source, from_id) AS from_status
        FROM ${database}.issue_transitions FINAL
    )
SELECT
    org, source, issue_key, id, at, field,
    nullIf(from_id, '') AS from_id, nullIf(to_id, '') AS to_id,
    nullIf(from_name, '') AS from_name, nullIf(to_name, '') AS to_name,
    multiIf(
        field <> 'status', NULL,
        source <> 'jira', if(from_id = 'open', 'new', 'done'),
        nullIf(category, '')) AS from_category,
    if(field = 'status', nullIf(to_category, ''), NULL) AS to_category,
    dateDiff('second', lagInFrame(at, 1, created_at) OVER earlier, at) AS from_seconds
FROM changes
INNER JOIN
(
    SELECT cityHash64(org, source, id) AS issue, id, created_at,
        concat(if(source <> 'jira', repository.name, ''), issue_key) AS issue_key
    FROM (SELECT * FROM ${database}.issues FINAL WHERE NOT deleted) AS issue
    LEFT JOIN
    (
        SELECT org, source, repo_id, name FROM ${database}.repositories FINAL
    ) AS repository USING (org, source, repo_id)
) AS issue USING (issue)
LEFT JOIN
(
    -- Jira names only the category of the status after a change.
    SELECT cityHash64(org, source, to_id) AS from_status, argMax(to_category, at) AS category
    FROM changes WHERE field = 'status' GROUP BY from_status
) AS status USING (from_status)
WINDOW earlier AS (PARTITION BY issue, field ORDER BY at, from_id, to_id ROWS BETWEEN 1 PRECEDING AND CURRENT ROW)
SETTINGS query_plan_join_swap_table = 'false';
