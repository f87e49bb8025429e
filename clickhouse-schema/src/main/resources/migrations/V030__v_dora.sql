-- A time of each day, so that periods in which nothing happened have a row too. The step is 12 hours, because a day
-- may have only 23.
CREATE VIEW IF NOT EXISTS ${database}.v_days AS
SELECT least({from:DateTime64(3, 'UTC')} + toIntervalHour(12 * number), {to:DateTime64(3, 'UTC')} - toIntervalMillisecond(1)) AS at
FROM numbers(toUInt64(greatest(0, 2 * dateDiff('day', {from:DateTime64(3, 'UTC')}, {to:DateTime64(3, 'UTC')}) + 3)))
WHERE {from:DateTime64(3, 'UTC')} < {to:DateTime64(3, 'UTC')};

-- What the DORA metrics add up: the rows of v_deployments and v_pull_requests with counted = 1.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.dora_facts
REFRESH EVERY 30 SECOND DEPENDS ON ${database}.v_deployments, ${database}.v_pull_requests
(
    org              LowCardinality(String) COMMENT 'organisation',
    fact             LowCardinality(String) COMMENT 'deployment or change (a deployed pull request)',
    id               String COMMENT 'the provider''s id of the deployment or pull request',
    at               DateTime64(3, 'UTC') COMMENT 'when it was deployed',
    repo_id          UInt64 COMMENT 'repository',
    teams            Array(String) COMMENT 'teams of the pull request, or of those that the deployment contains',
    lead_seconds     Nullable(Int64) COMMENT 'lead time of a change',
    failed           Bool COMMENT 'whether the deployment failed',
    recovery_seconds Nullable(Int64) COMMENT 'time to the recovery of a failed deployment',
    is_rework        Bool COMMENT 'whether the deployment is rework'
)
ENGINE = MergeTree ORDER BY (org, at) EMPTY AS
SELECT org, 'deployment' AS fact, deployment_id AS id, assumeNotNull(succeeded_at) AS at, repo_id, teams, NULL AS lead_seconds,
    failed, recovery_seconds, is_rework
FROM ${database}.v_deployments
LEFT JOIN
(
    SELECT org, source, assumeNotNull(deployment_id) AS deployment_id, groupUniqArrayArray(pull_request.teams) AS teams
    FROM ${database}.v_pull_requests AS pull_request WHERE counted GROUP BY org, source, deployment_id
) AS delivered USING (org, source, deployment_id)
WHERE counted
UNION ALL
SELECT org, 'change', toString(id), assumeNotNull(deployed_at), repo_id, teams, lead_seconds, false, NULL, false
FROM ${database}.v_pull_requests WHERE counted;

-- Those of an organisation, repository or team, and rows for each day.
CREATE VIEW IF NOT EXISTS ${database}.v_dora_facts AS
SELECT fact, at, lead_seconds, failed, recovery_seconds, is_rework
FROM ${database}.dora_facts
WHERE org = {org:String} AND at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(teams, {team:String}))
UNION ALL
SELECT 'day', at, NULL, false, NULL, false
FROM ${database}.v_days(`from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')});

-- The DORA metrics, one row per period. docs/metrics.md defines each number.
--
--   SELECT * FROM v_dora(org = 'acme', repo_id = 0, team = '', period = 'week', tz = 'UTC',
--                        `from` = '2026-10-01 00:00:00', `to` = '2027-01-01 00:00:00')
--
-- An empty period gives one row for all of the time.
CREATE VIEW IF NOT EXISTS ${database}.v_dora AS
SELECT
    toDate(dateTrunc(
        if({period:String} = '', 'day', {period:String}),
        if({period:String} = '', {from:DateTime64(3, 'UTC')}, at),
        {tz:String})) AS period_start,
    countIf(fact = 'deployment') AS deployments,
    uniqExactIf(toDate(at, {tz:String}), fact = 'deployment') AS deployment_days,
    countIf(fact = 'change') AS changes,
    quantileExactInclusiveIf(0.5)(lead_seconds, fact = 'change') AS lead_time_median_seconds,
    quantileExactInclusiveIf(0.9)(lead_seconds, fact = 'change') AS lead_time_p90_seconds,
    countIf(failed) AS failed_deployments,
    failed_deployments / nullIf(deployments, 0) AS change_failure_rate,
    countIf(recovery_seconds IS NOT NULL) AS recoveries,
    quantileExactInclusiveIf(0.5)(recovery_seconds, recovery_seconds IS NOT NULL) AS recovery_median_seconds,
    countIf(is_rework) AS rework_deployments,
    rework_deployments / nullIf(deployments, 0) AS rework_rate
FROM ${database}.v_dora_facts(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
GROUP BY period_start
ORDER BY period_start;
