-- Each series that the last computation of the findings tested, with the verdict.
CREATE VIEW ${database}.internal_series
(
    org          LowCardinality(String) COMMENT 'organisation',
    computed_at  DateTime64(3, 'UTC') COMMENT 'when the findings were computed',
    subject_kind String COMMENT 'organisation, service or team',
    subject      String COMMENT 'its name',
    metric       String COMMENT 'as in v_findings',
    verdict      String COMMENT 'shift, no shift or too little data',
    team         String COMMENT 'the team, or the team of the service, or no team; empty for the organisation'
) AS
SELECT
    org, computed_at, tested.subject_kind AS subject_kind, tested.subject AS subject, tested.metric AS metric,
    tested.verdict AS verdict,
    multiIf(subject_kind = 'team', subject, subject_kind <> 'service', '', owner = '', 'no team', owner) AS team
FROM ${database}.findings FINAL
ARRAY JOIN series AS tested
LEFT JOIN (SELECT org AS owner_org, service, max(team) AS owner FROM ${database}.v_services GROUP BY org, service) AS owners
    ON org = owner_org AND tested.subject = service;
