-- Notable changes in the metrics, as last computed. delivery-metrics/docs/findings-reference.md describes the method.
CREATE VIEW ${database}.v_findings
(
    org            LowCardinality(String) COMMENT 'organisation',
    computed_at    DateTime64(3, 'UTC') COMMENT 'when the findings were computed',
    position       UInt32 COMMENT 'order within the organisation; 1 is the most important, and effects follow their main finding',
    kind           String COMMENT 'shift, stall, flaky job or starved job',
    subject_kind   String COMMENT 'organisation, service, team or repository',
    subject        String COMMENT 'its name',
    services       Array(String) COMMENT 'services that it is about',
    teams          Array(String) COMMENT 'the team that it is about, or the teams of its services',
    repo_id        UInt64 COMMENT 'repository of a job; otherwise 0',
    metric         String COMMENT 'lead-time, time-to-first-review, change-failure-rate, deployment-frequency, flaky-jobs or queue-time',
    is_worse       Bool COMMENT 'false for a shift for the better',
    since          DateTime64(3, 'UTC') COMMENT 'shift: start of its first week; stall: the last deployment; job: start of the weeks that were counted',
    unit           String COMMENT 'of the values: seconds, share (0 to 1) or count (in a week)',
    previous_value Nullable(Float64) COMMENT 'shift and stall: the usual value before; NULL for a job',
    value          Float64 COMMENT 'the value since then',
    p_value        Nullable(Float64) COMMENT 'shift: how often shuffled weeks split as well; otherwise NULL',
    stage          String COMMENT 'shift of the lead time: the part that changed most, such as pickup; otherwise empty',
    text           String COMMENT 'the finding as a sentence; the wording is not stable',
    detail         String COMMENT 'its stage and what coincides with it, as sentences; may be empty',
    weeks          Array(Date) COMMENT 'the Monday of each week of its chart',
    weekly_values  Array(Nullable(Float64)) COMMENT 'the value in each of these weeks; NULL if a week has none',
    main_position  UInt32 COMMENT 'position of the main finding that this row is an effect of; its own position for a main finding',
    effects        Array(String) COMMENT 'main finding: its effects as short lines; the wording is not stable'
) AS
SELECT
    org, computed_at, position, finding.kind AS kind, finding.subject_kind AS subject_kind, finding.subject AS subject,
    finding.services AS services, finding.teams AS teams, finding.repo_id AS repo_id, finding.metric AS metric,
    finding.is_worse AS is_worse, finding.since AS since, finding.unit AS unit, finding.previous_value AS previous_value,
    finding.value AS value, finding.p_value AS p_value, finding.stage AS stage, finding.text AS text, finding.detail AS detail,
    finding.weeks AS weeks, finding.weekly_values AS weekly_values,
    if(empty(main_positions), position, main_positions[position]) AS main_position, effect_lines[position] AS effects
FROM ${database}.findings FINAL
ARRAY JOIN findings AS finding, arrayEnumerate(findings) AS position;
