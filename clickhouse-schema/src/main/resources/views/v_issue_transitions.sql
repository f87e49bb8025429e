-- Changes of the status and of the resolution of issues.
CREATE VIEW ${database}.v_issue_transitions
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
) AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_issue_transitions FINAL;
