-- Statuses of deployments. A deployment has several; v_deployments has one row per deployment.
CREATE TABLE IF NOT EXISTS ${database}.deployment_statuses
(
    org                   LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source                LowCardinality(String) COMMENT 'provider, such as github',
    repo_id               UInt64 COMMENT 'repository',
    deployment_id         UInt64 COMMENT 'deployment',
    id                    UInt64 COMMENT 'the provider''s id of the status',
    state                 LowCardinality(String) COMMENT 'such as pending, in_progress, success, failure, error or inactive',
    at                    DateTime64(3, 'UTC') COMMENT 'when the deployment got this status',
    environment           LowCardinality(String) COMMENT 'environment, as the provider names it',
    is_marked_production  Bool COMMENT 'whether the provider calls the environment a production environment',
    sha                   String COMMENT 'deployed commit',
    deployment_created_at DateTime64(3, 'UTC') COMMENT 'when the deployment was created',
    url                   String COMMENT 'page of the deployment, such as its log',
    version               UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, deployment_id, id, repo_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_deployment_statuses TO ${database}.deployment_statuses AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        repository Tuple(html_url String),
        deployment Tuple(
            id UInt64, sha String, environment String, production_environment Bool, created_at String),
        deployment_status Tuple(
            id UInt64, state String, environment String, created_at String, updated_at String,
            log_url String, target_url String))') AS body,
    (body).deployment_status AS status,
    time((status).updated_at) AS updated_at
SELECT
    org,
    source,
    repo_id,
    (body).deployment.id AS deployment_id,
    (status).id AS id,
    (status).state AS state,
    assumeNotNull(time((status).created_at)) AS at,
    if((status).environment <> '', (status).environment, (body).deployment.environment) AS environment,
    (body).deployment.production_environment AS is_marked_production,
    (body).deployment.sha AS sha,
    assumeNotNull(time((body).deployment.created_at)) AS deployment_created_at,
    multiIf(
        (status).log_url <> '', (status).log_url,
        (status).target_url <> '', (status).target_url,
        concat((body).repository.html_url, '/deployments')) AS url,
    toUInt64(toUnixTimestamp64Milli(assumeNotNull(updated_at))) * 4194304 + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_delivery
WHERE event_type = 'deployment_status' AND source = 'github'
    AND repo_id > 0 AND deployment_id > 0 AND id > 0
    AND time((status).created_at) IS NOT NULL AND updated_at IS NOT NULL
    AND time((body).deployment.created_at) IS NOT NULL;
