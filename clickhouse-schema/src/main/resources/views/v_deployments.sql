-- Deployments with what went wrong after them.
CREATE MATERIALIZED VIEW ${database}.v_deployments
REFRESH EVERY 30 SECOND DEPENDS ON ${database}.v_incidents, ${database}.deployments
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github',
    repo_id       UInt64 COMMENT 'repository',
    repo_name     String COMMENT 'newest name of the repository',
    service       String COMMENT 'service, as in the catalog; otherwise the name of the repository',
    deployment_id String COMMENT 'the provider''s id of the deployment, workflow run or release',
    method        LowCardinality(String) COMMENT 'what it was found by: deployment_status, workflow or release',
    environment   LowCardinality(String) COMMENT 'environment, as the provider names it',
    is_production Bool COMMENT 'whether that is a production environment',
    sha           Nullable(String) COMMENT 'deployed commit; NULL if unknown',
    state         LowCardinality(Nullable(String)) COMMENT 'last state, such as success or failure; never inactive',
    created_at    DateTime64(3, 'UTC') COMMENT 'when it was created',
    succeeded_at  Nullable(DateTime64(3, 'UTC')) COMMENT 'when it succeeded first; NULL if it did not',
    broke_at      Nullable(DateTime64(3, 'UTC')) COMMENT 'when it last reported the status failure or error; NULL if it did not',
    failed        Bool COMMENT 'whether it succeeded and then needed intervention: an incident, a rollback, or a failure afterwards',
    failure       LowCardinality(Nullable(String)) COMMENT 'why it failed: incident, rolled back, or failure status; NULL if it did not',
    recovered_at  Nullable(DateTime64(3, 'UTC')) COMMENT 'when a failed deployment was fixed: its incidents were resolved, or else it or the next deployment succeeded',
    recovery_seconds Nullable(Int64) COMMENT 'from its success to its recovery',
    incidents     UInt64 COMMENT 'number of its incidents',
    is_rollback   Bool COMMENT 'whether it brought back an older commit',
    is_rework     Bool COMMENT 'whether it was a rollback, or made while an incident of its service was open',
    counted       Bool COMMENT 'whether the DORA metrics count it',
    why_not       LowCardinality(Nullable(String)) COMMENT 'the reason if they do not',
    url           String COMMENT 'page of the deployment, such as its log',
    entity_id     String COMMENT 'entity_id of its events, such as deployment:1234; for a workflow run those of the first attempt'
)
ENGINE = MergeTree ORDER BY (org, created_at, repo_id, deployment_id) EMPTY AS
WITH
    is_delivery AND ifNull(broke_at > succeeded_at, false) AS broke,
    if(last_succeeded_at > broke_at, last_succeeded_at, next_succeeded_at) AS fixed_at
SELECT
    org, source, repo_id, repo_name, service, deployment_id, method, environment, is_production,
    nullIf(deployment.sha, '') AS sha, nullIf(deployment.state, '') AS state, created_at, succeeded_at, broke_at,
    is_delivery AND (incidents > 0 OR is_rolled_back OR broke) AS failed,
    multiIf(NOT failed, NULL, incidents > 0, 'incident', is_rolled_back, 'rolled back', 'failure status') AS failure,
    multiIf(
        NOT failed, NULL,
        incidents = 0, fixed_at,
        -- An incident that names its deployment may be older than the deployment's success.
        resolved_at < succeeded_at, succeeded_at,
        resolved_at) AS recovered_at,
    dateDiff('second', succeeded_at, recovered_at) AS recovery_seconds,
    incidents, is_rollback,
    is_delivery AND (is_rollback OR arrayExists(
        incident -> incident.1 <= created_at AND ifNull(created_at < incident.2, true), service_incidents)) AS is_rework,
    is_delivery AS counted,
    multiIf(
        counted, NULL,
        NOT is_production, 'not production',
        deployment.state IN ('failure', 'error'), 'never succeeded',
        'not successful yet') AS why_not,
    url,
    multiIf(
        method = 'workflow', concat('workflow_run:', deployment_id, '/1'),
        method = 'release', concat('release:', deployment_id),
        concat('deployment:', deployment_id)) AS entity_id
FROM (SELECT * FROM ${database}.deployments) AS deployment
LEFT JOIN
(
    SELECT
        org, deployment_source AS source, assumeNotNull(deployment_id) AS deployment_id, count() AS incidents,
        if(countIf(resolved_at IS NULL) = 0, max(resolved_at), NULL) AS resolved_at
    FROM ${database}.v_incidents AS incident WHERE link_method IS NOT NULL
    GROUP BY org, deployment_source, deployment_id
) AS caused USING (org, source, deployment_id)
LEFT JOIN
(
    SELECT org, service, groupArray((opened_at, resolved_at)) AS service_incidents
    FROM ${database}.v_incidents ARRAY JOIN services AS service
    GROUP BY org, service
) AS history USING (org, service);
