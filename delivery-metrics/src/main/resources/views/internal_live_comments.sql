-- The "Live in ..." comments that are due for the deployments of the last 2 days. There is one row for each combination
-- of change, deployment, and pull request or ticket. The live-on-* rules send them, and
-- delivery-metrics/docs/digest-and-comments.md#comments has the conditions.
CREATE VIEW ${database}.internal_live_comments AS
WITH
    now64(3) - INTERVAL 2 DAY AS oldest,
    -- Imported deployments get no comment. A deployment counts as reported by a webhook if its provider has webhooks,
    -- and no imported events, within a minute of it.
    webhook_minutes AS
    (
        SELECT source, intDiv(toUnixTimestamp(event_time), 60) + arrayJoin([-1, 0, 1]) AS minute
        FROM ${database}.v_events
        WHERE org = {org:String} AND received_at > oldest AND (payload_time > oldest OR payload_time = toDateTime64(0, 3))
            AND source <> 'git' AND event_type <> 'commit_parents'
        GROUP BY source, minute
        HAVING NOT max(startsWith(event_id, 'import:'))
    ),
    further_services AS
    (
        SELECT change_key, groupArray((service, deployment_id, deployed_at, link_method, counted)) AS further_links
        FROM ${database}.fact_shared_changes FINAL
        WHERE org = {org:String} AND deployed_at > oldest
        GROUP BY change_key
    ),
    shipments AS
    (
        SELECT
            source, repo_id, repo_name, number, id, change_key, url, issue_keys,
            assumeNotNull(link.2) AS deployment, min(assumeNotNull(link.3)) AS at, arraySort(groupArray(assumeNotNull(link.1))) AS shipped_services
        FROM
        (
            SELECT
                source, repo_id, repo_name, number, id, change_key, url, issue_keys, live_services,
                arrayJoin(arrayPushFront(further_links, (service, deployment_id, deployed_at, link_method, counted))) AS link
            FROM ${database}.v_changes
            LEFT JOIN further_services USING change_key
            WHERE org = {org:String} AND (deployed_at > oldest OR notEmpty(further_links))
        )
        WHERE link.4 = 'commit' AND link.5 AND has(live_services, link.1) AND (repo_id, link.1, link.2) IN (
            SELECT repo_id, service, deployment_id FROM ${database}.v_deployments
            WHERE org = {org:String} AND succeeded_at > oldest
                AND (source, intDiv(toUnixTimestamp(succeeded_at), 60)) IN (SELECT source, minute FROM webhook_minutes))
        GROUP BY source, repo_id, repo_name, number, id, change_key, url, issue_keys, deployment
    ),
    -- Only the organisation's own issues get a comment, because anybody can write "Fixes other/repository#1".
    tickets AS
    (
        SELECT issue_key, source AS ticket_source, id AS ticket_id, repo_id AS ticket_repo_id, project
        FROM ${database}.v_issues
        WHERE org = {org:String} AND issue_key IN (SELECT arrayJoin(issue_keys) FROM shipments)
    )
SELECT
    if(is_ticket, ticket_source, source) AS provider,
    target_key <> '' AS is_ticket,
    if(is_ticket, ticket_repo_id, repo_id) AS target_repo_id,
    if(is_ticket, project, repo_name) AS target_repo_name,
    -- The number of a pull request or issue, or the key of a Jira issue.
    if(is_ticket, splitByChar('#', target_key)[-1], toString(assumeNotNull(number))) AS target_number,
    concat(provider, if(is_ticket, concat('/issue:', toString(ticket_id)), concat('/pull_request:', id))) AS subject,
    concat(change_key, ' by ', deployment) AS cause,
    -- There is a key for each service and one for the deployment, so that no comment is repeated if a service is
    -- renamed or the change is linked to another deployment. The name is left out if it is that of the repository, so
    -- the key survives a rename of the repository.
    arrayPushBack(arrayMap(name -> concat(change_key, ' in ', if(name = repo_name, '', name)), shipped_services), cause) AS once_keys,
    at,
    shipped_services AS services,
    concat(formatDateTime(at, '%H:%i on %F', {tz:String}), ' (', {tz:String}, ')') AS since,
    concat(repo_name, ifNull(concat('#', toString(number)), concat(' commit ', substring(id, 1, 7)))) AS change,
    url
FROM (SELECT *, arrayJoin(if(number IS NULL, issue_keys, arrayPushFront(issue_keys, ''))) AS target_key FROM shipments) AS targets
LEFT JOIN tickets ON target_key = issue_key
WHERE NOT is_ticket OR ticket_source = 'jira' OR ticket_source = source;
