-- Incidents: issues with a label or type that the catalog names. An incident belongs to the last production deployment
-- of its service that succeeded before it opened, unless its text names one.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.v_incidents
REFRESH EVERY 30 SECOND DEPENDS ON ${database}.v_issues, ${database}.deployments
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github or jira',
    incident_id   UInt64 COMMENT 'the provider''s id of the issue',
    issue_key     String COMMENT 'such as acme/shop#12 or SHOP-12',
    title         String COMMENT 'title',
    services      Array(String) COMMENT 'services that it may be about: those of its repository or Jira project',
    opened_at     DateTime64(3, 'UTC') COMMENT 'when it was opened',
    resolved_at   Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved; NULL while it is open',
    deployment_id Nullable(UInt64) COMMENT 'production deployment that caused it; NULL if there is none',
    link_method   LowCardinality(Nullable(String)) COMMENT 'how that was found: named (in its text) or time; NULL if there is none',
    counted       Bool COMMENT 'whether it counts as the failure of a deployment',
    why_not       LowCardinality(Nullable(String)) COMMENT 'the reason if it does not',
    url           String COMMENT 'its page'
)
ENGINE = MergeTree ORDER BY (org, opened_at, incident_id) EMPTY AS
WITH
    incidents AS
    (
        SELECT
            issue.*,
            arrayDistinct(arrayConcat(
                if(source = 'github', [project], []),
                arrayFilter(
                    (name, known) -> project IN (known.repository, known.project),
                    catalog.deployed_as, catalog.services))) AS services
        FROM (SELECT * FROM ${database}.v_issues) AS issue
        INNER JOIN
        (
            -- Services that are deployed together count as their repository.
            WITH arrayMap(known -> (known.repository, lower(known.environment)), services) AS targets
            SELECT *, arrayMap(
                (known, target) -> if(countEqual(targets, target) > 1, known.repository, known.name),
                services, targets) AS deployed_as
            FROM ${database}.v_catalog
        ) AS catalog USING (org)
        WHERE hasAny(catalog.incident_labels, arrayMap(label -> lower(label), issue.labels))
            OR has(catalog.incident_types, lower(ifNull(issue.type, '')))
    ),
    deliveries AS
    (
        SELECT org, service, deployment_id, assumeNotNull(succeeded_at) AS succeeded_at
        FROM ${database}.deployments WHERE is_delivery
    ),
    (org, named_deployment) IN (SELECT org, deployment_id FROM deliveries) AS is_named
SELECT
    org, source, id AS incident_id, issue_key, title, services, created_at AS opened_at, resolved_at,
    if(is_named, named_deployment, last_deployment) AS deployment_id,
    multiIf(is_named, 'named', last_deployment IS NOT NULL, 'time', NULL) AS link_method,
    link_method IS NOT NULL AS counted,
    multiIf(counted, NULL, empty(services), 'project has no service', 'no production deployment before it') AS why_not,
    url
FROM incidents
LEFT JOIN
(
    SELECT org, source, id, argMax(toNullable(delivery.newest), (delivery.succeeded_at, delivery.newest)) AS last_deployment
    FROM (SELECT org, source, id, created_at, arrayJoin(services) AS service FROM incidents) AS incident
    ASOF INNER JOIN
    (
        -- Of several that succeeded at once, ASOF JOIN would take any.
        SELECT org, service, succeeded_at, max(deployment_id) AS newest FROM deliveries GROUP BY org, service, succeeded_at
    ) AS delivery
        ON incident.org = delivery.org AND incident.service = delivery.service
        AND incident.created_at >= delivery.succeeded_at
    GROUP BY org, source, id
) AS by_time USING (org, source, id);
