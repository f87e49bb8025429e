-- Incidents: those of service_incidents, and issues with a label or type that the catalog names. An incident belongs to the last
-- production deployment of its service that succeeded before it, unless its text names one.
CREATE MATERIALIZED VIEW ${database}.v_incidents
REFRESH EVERY 30 SECOND DEPENDS ON ${database}.v_issues, ${database}.deployments
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github or jira',
    incident_id   String COMMENT 'the provider''s id of the issue or incident',
    issue_key     String COMMENT 'such as acme/shop#12 or SHOP-12',
    title         String COMMENT 'title',
    services      Array(String) COMMENT 'services that it may be about: those of its repository, Jira project or PagerDuty service',
    opened_at     DateTime64(3, 'UTC') COMMENT 'when it was opened',
    resolved_at   Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved; NULL while it is open',
    deployment_id Nullable(String) COMMENT 'production deployment that caused it; NULL if there is none',
    deployment_source LowCardinality(String) COMMENT 'provider of that deployment, as two may use the same id; empty if there is none',
    link_method   LowCardinality(Nullable(String)) COMMENT 'how that was found: named (in its text) or time; NULL if there is none',
    counted       Bool COMMENT 'whether it counts as the failure of a deployment',
    why_not       LowCardinality(Nullable(String)) COMMENT 'the reason if it does not',
    url           String COMMENT 'its page',
    entity_id     String COMMENT 'entity_id of its events, such as issue:1234 or incident:12'
)
ENGINE = MergeTree ORDER BY (org, opened_at, incident_id) EMPTY AS
WITH
    catalog AS
    (
        -- Services that are deployed together count as their repository.
        WITH arrayMap(known -> (known.repository, lower(known.environment)), services) AS targets
        SELECT org, incident_labels, incident_types, services AS known_services, arrayMap(
            (known, target) -> if(countEqual(targets, target) > 1, known.repository, known.name),
            services, targets) AS deployed_as
        FROM ${database}.v_catalog
    ),
    deliveries AS
    (
        SELECT org, service, repo_name, deployment_id, source::String AS provider, assumeNotNull(succeeded_at) AS succeeded_at
        FROM ${database}.deployments WHERE is_delivery
    ),
    incidents AS
    (
        SELECT
            org, source, toString(issue.id) AS id, issue_key, title, created_at, resolved_at, named_deployment, url,
            concat('issue:', id) AS entity_id,
            arrayDistinct(arrayConcat(
                if(source <> 'jira', [project], []),
                arrayFilter(
                    (name, known) -> project IN (known.repository, known.project),
                    deployed_as, known_services))) AS services
        FROM (SELECT * FROM ${database}.v_issues) AS issue
        INNER JOIN catalog USING (org)
        -- A scoped label, such as type::incident, also matches by its value.
        WHERE hasAny(incident_labels, arrayFlatten(arrayMap(
                label -> [lower(label), splitByString('::', lower(label))[-1]], issue.labels)))
            OR has(incident_types, lower(ifNull(issue.type, '')))
        UNION ALL
        -- The name is that of a service in the catalog, or else of a repository with or without its owner.
        SELECT
            org, source, id, concat(service, '#', toString(number)), title, created_at,
            -- A merged incident ends with its target.
            if(merged_into = '', resolved_at, target_resolved_at), NULL, url,
            concat('incident:', toString(number)),
            arraySort(arrayDistinct(if(
                notEmpty(arrayFilter((name, known) -> lower(known.name) = lower_name, deployed_as, known_services) AS listed),
                listed,
                of_repository)))
        FROM (SELECT *, lower(service) AS lower_name FROM ${database}.service_incidents FINAL) AS incident
        LEFT JOIN
        (
            SELECT org, source, id AS merged_into, resolved_at AS target_resolved_at
            FROM (SELECT * EXCEPT (merged_into) FROM ${database}.service_incidents FINAL WHERE merged_into = '')
        ) AS target USING (org, source, merged_into)
        LEFT JOIN catalog USING (org)
        LEFT JOIN
        (
            SELECT org, lower(arrayJoin([repo_name, extract(repo_name, '[^/]*$')])) AS lower_name,
                groupArray(service) AS of_repository
            FROM (SELECT DISTINCT org, repo_name, service FROM deliveries) GROUP BY org, lower_name
        ) AS repository USING (org, lower_name)
    ),
    notEmpty(named) AS is_named
SELECT
    org, source, id AS incident_id, issue_key, title, services, created_at AS opened_at, resolved_at,
    if(is_named, named_deployment, nullIf(last_deployment.2, '')) AS deployment_id,
    -- If two providers have the named id, the deployment of the incident's service wins.
    if(is_named, arraySort(one -> (NOT has(services, one.2), one.1), named)[1].1, last_deployment.3) AS deployment_source,
    multiIf(is_named, 'named', last_deployment.2 <> '', 'time', NULL) AS link_method,
    link_method IS NOT NULL AS counted,
    multiIf(
        counted, NULL,
        notEmpty(services), 'no production deployment before it',
        startsWith(entity_id, 'issue:'), 'project has no service',
        'no deployed service of this name') AS why_not,
    url, entity_id
FROM incidents
LEFT JOIN
(
    SELECT org, deployment_id AS named_deployment, groupArray((provider, service)) AS named
    FROM deliveries WHERE deployment_id IN (SELECT named_deployment FROM ${database}.v_issues)
    GROUP BY org, deployment_id
) AS by_name USING (org, named_deployment)
LEFT JOIN
(
    SELECT org, source, id, argMax(delivery.newest, (delivery.succeeded_at, delivery.newest)) AS last_deployment
    FROM (SELECT org, source, id, created_at, arrayJoin(services) AS service FROM incidents) AS incident
    ASOF INNER JOIN
    (
        -- Of several that succeeded at once, ASOF JOIN would take any.
        SELECT org, service, succeeded_at, max((length(deployment_id), deployment_id, provider)) AS newest
        FROM deliveries GROUP BY org, service, succeeded_at
    ) AS delivery
        ON incident.org = delivery.org AND incident.service = delivery.service
        AND incident.created_at >= delivery.succeeded_at
    GROUP BY org, source, id
) AS by_time USING (org, source, id);
