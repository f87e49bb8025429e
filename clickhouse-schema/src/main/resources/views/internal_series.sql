-- Each series that the last computation of the findings looked at.
CREATE VIEW ${database}.internal_series
(
    org          LowCardinality(String) COMMENT 'organisation',
    computed_at  DateTime64(3, 'UTC') COMMENT 'when the findings were computed',
    subject_kind String COMMENT 'organisation, service or team',
    subject      String COMMENT 'its name',
    metric       String COMMENT 'as in v_findings',
    verdict      String COMMENT 'shift, no shift or too little data',
    items        UInt64 COMMENT 'number of its changes, pull requests or deployments'
) AS
SELECT
    org, computed_at, tested.subject_kind AS subject_kind, tested.subject AS subject, tested.metric AS metric,
    tested.verdict AS verdict, tested.items AS items
FROM ${database}.findings FINAL
ARRAY JOIN series AS tested;
