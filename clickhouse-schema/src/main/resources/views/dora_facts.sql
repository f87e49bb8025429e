-- What the DORA metrics add up: the rows of v_deployments and v_pull_requests with counted = 1.
CREATE VIEW ${database}.dora_facts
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
) AS
SELECT org, 'deployment' AS fact, deployment_id AS id, assumeNotNull(succeeded_at) AS at, repo_id, teams, NULL AS lead_seconds,
    failed, recovery_seconds, is_rework
FROM ${database}.v_deployments
WHERE counted
UNION ALL
SELECT org, 'change', toString(id), assumeNotNull(deployed_at), repo_id, teams, lead_seconds, false, NULL, false
FROM ${database}.v_pull_requests WHERE counted;
