-- Deployments of all kinds, each with its service and its place on the default branch.
--
-- Two habits keep this and the other large refreshes short:
--   * LowCardinality columns become String before a window: sorting them is several times slower.
--   * query_plan_join_swap_table is off. The server overestimates grouped rows, and would hash the wide side of a join.
CREATE MATERIALIZED VIEW ${database}.deployments REFRESH EVERY 30 SECOND
(
    org               LowCardinality(String) COMMENT 'organisation',
    source            LowCardinality(String) COMMENT 'provider, such as github',
    repo_id           UInt64 COMMENT 'repository',
    repo_name         String COMMENT 'newest name of the repository',
    service           String COMMENT 'service, as in the catalog; otherwise the name of the repository',
    path              String COMMENT 'folder of the service; empty: the whole repository',
    deployment_id     String COMMENT 'the provider''s id of the deployment, workflow run or release',
    method            LowCardinality(String) COMMENT 'what it was found by: deployment_status, workflow or release',
    environment       LowCardinality(String) COMMENT 'environment, as the provider names it',
    is_production     Bool COMMENT 'whether that is a production environment',
    is_delivery       Bool COMMENT 'whether it succeeded in production',
    sha               String COMMENT 'deployed commit; empty if unknown',
    place             UInt64 COMMENT 'place of that commit on the default branch; 0 if it was not there yet',
    state             LowCardinality(String) COMMENT 'last state, such as success or failure; never inactive',
    created_at        DateTime64(3, 'UTC') COMMENT 'when it was created',
    succeeded_at      Nullable(DateTime64(3, 'UTC')) COMMENT 'when it succeeded first; NULL if it did not',
    last_succeeded_at Nullable(DateTime64(3, 'UTC')) COMMENT 'when it succeeded last',
    broke_at          Nullable(DateTime64(3, 'UTC')) COMMENT 'when it failed last; NULL if it did not',
    is_rollback       Bool COMMENT 'whether it brought back an older commit',
    is_rolled_back    Bool COMMENT 'whether the next delivery is a rollback',
    next_succeeded_at Nullable(DateTime64(3, 'UTC')) COMMENT 'when the next delivery to the same environment succeeded',
    url               String COMMENT 'page of the deployment, such as its log'
)
ENGINE = MergeTree ORDER BY (org, source, repo_id, deployment_id) EMPTY AS
WITH
    found AS
    (
        SELECT
            org, source, repo_id, deployment_id, 'deployment_status' AS method, '' AS workflow,
            argMax(status.environment, step) AS environment,
            max(status.is_marked_production) AS is_marked_production,
            max(status.is_marked_non_production) AS is_marked_non_production,
            any(status.sha) AS sha,
            min(deployment_created_at) AS created_at,
            -- "inactive" only says that a newer deployment took over.
            argMaxIf(status.state, step, status.state <> 'inactive') AS state,
            minIf(toNullable(at), status.state = 'success') AS succeeded_at,
            maxIf(toNullable(at), status.state = 'success') AS last_succeeded_at,
            maxIf(toNullable(at), status.state IN ('failure', 'error')) AS broke_at,
            argMax(status.url, step) AS url
        FROM
        (
            -- One number sorts like (at, id), and is several times faster to compare.
            SELECT *, bitShiftLeft(toUInt128(toUnixTimestamp64Milli(at)), 64) + id AS step
            FROM ${database}.deployment_statuses FINAL
        ) AS status
        GROUP BY org, source, repo_id, deployment_id
        UNION ALL
        SELECT
            org, source, repo_id, toString(run_id), 'workflow', any(run.workflow),
            '', true, false, any(run.sha), min(started_at),
            argMax(if(run.status = 'completed', run.conclusion, run.status), attempt),
            minIf(toNullable(updated_at), run.conclusion = 'success') AS first_success,
            first_success,
            NULL,
            any(run.url)
        FROM (SELECT * FROM ${database}.workflow_runs FINAL) AS run
        -- A run for a pull request deploys no merged change.
        WHERE run.event NOT IN ('pull_request', 'pull_request_target') AND (org, run.workflow) IN (
            SELECT org, rule.name FROM (SELECT org, arrayJoin(deployments) AS rule FROM ${database}.v_catalog)
            WHERE rule.by = 'workflow')
        GROUP BY org, source, repo_id, run_id
        UNION ALL
        SELECT
            org, source, repo_id, toString(id), 'release', '', '', NOT is_prerelease, false, sha, published_at, 'success', published_at,
            published_at, NULL, url
        FROM (SELECT * FROM ${database}.releases FINAL)
    ),
    deployed AS
    (
        WITH
            arrayFilter(known -> known.repository = repo_name, services) AS of_repository,
            arrayFilter(known -> lower(known.environment) = lower(environment), of_repository) AS of_environment,
            if(empty(of_environment), arrayFilter(known -> known.environment = '', of_repository), of_environment) AS matching
        SELECT
            * EXCEPT (environment, workflow, is_marked_production, is_marked_non_production, rules, production, services),
            arrayFirst(rule -> rule.by = method AND rule.name IN ('', workflow), rules) AS rule,
            if(found.environment <> '', found.environment, rule.environment) AS environment,
            multiIf(
                -- a pre-release
                method = 'release' AND NOT is_marked_production, false,
                -- only workflows and releases
                environment = '', is_marked_production,
                notEmpty(production), has(production, lower(environment)),
                is_marked_non_production, false,
                match(lower(environment), '^(prod|production|live)([-_/ ]|$)')
                    OR (is_marked_production AND method = 'deployment_status')) AS is_production,
            is_production AND succeeded_at IS NOT NULL AS is_delivery,
            -- The service that names the environment wins. Several that are deployed together count as their repository.
            arrayFirst(known -> length(matching) = 1, matching) AS known_service,
            if(known_service.name <> '', known_service.name, repo_name) AS service,
            if(known_service.path = '', '', replaceRegexpOne(known_service.path, '/*$', '/')) AS path
        FROM found
        INNER JOIN
        (
            SELECT org, deployments AS rules, production, services FROM ${database}.v_catalog
        ) AS catalog USING (org)
        INNER JOIN
        (
            SELECT org, source, repo_id, name AS repo_name FROM ${database}.repositories FINAL
        ) AS repository USING (org, source, repo_id)
        WHERE rule.by <> ''
    ),
    placed AS
    (
        SELECT
            * EXCEPT (commit_hash, pushed_at, branch_place) REPLACE (org::String AS org, source::String AS source),
            if(pushed_at <= created_at, branch_place, 0) AS place,
            cityHash64(org, source, repo_id, service, environment, is_delivery) AS series
        FROM deployed
        LEFT JOIN
        (
            SELECT cityHash64(org, source, repo_id, sha) AS commit_hash, pushed_at, place AS branch_place
            FROM ${database}.first_pushed_commits WHERE on_default_branch
        ) AS commit ON cityHash64(org, source, repo_id, sha) = commit_hash
    ),
    ordered AS
    (
        WITH
            groupArray(cityHash64(sha)) OVER (
                PARTITION BY series ORDER BY succeeded_at, length(deployment_id), deployment_id
                ROWS BETWEEN 10 PRECEDING AND 1 PRECEDING) AS recent_commits,
            -- Without a place, a commit is the older one if it was live before the current one.
            if(place > 0,
                place < ifNull(anyLast(nullIf(place, 0)) OVER earlier, 0),
                sha <> '' AND indexOf(recent_commits, cityHash64(sha))
                    BETWEEN 1 AND indexOf(recent_commits, recent_commits[-1]) - 1) AS is_older
        SELECT
            *,
            -- One that was created before the newer commit was live is no rollback. It was only slower.
            is_delivery AND is_older AND created_at >= ifNull(anyLast(succeeded_at) OVER earlier, created_at) AS is_rollback
        FROM placed
        WINDOW earlier AS (
            PARTITION BY series ORDER BY succeeded_at, length(deployment_id), deployment_id
            ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)
    )
SELECT
    org, source, repo_id, repo_name, service, path, deployment_id, method, environment, is_production, is_delivery, sha,
    place, state, created_at, succeeded_at, last_succeeded_at, broke_at, is_rollback,
    is_delivery AND leadInFrame(is_rollback) OVER later AS is_rolled_back,
    if(is_delivery, leadInFrame(succeeded_at) OVER later, NULL) AS next_succeeded_at,
    url
FROM ordered
WINDOW later AS (
    PARTITION BY series ORDER BY succeeded_at, length(deployment_id), deployment_id
    ROWS BETWEEN CURRENT ROW AND 1 FOLLOWING)
SETTINGS query_plan_join_swap_table = 'false';
