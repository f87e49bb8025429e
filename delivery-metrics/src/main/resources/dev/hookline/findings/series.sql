-- The observed values (items) of each measure, by subject and week. The measures are named as in the Measure enum.
--
-- If the organisation has incidents, failures are counted only from the first one on, so that connecting a paging tool
-- does not look like a shift.
WITH (SELECT minOrNull(opened_at) FROM v_incidents WHERE org = {org:String}) AS first_incident
SELECT
    subject.1 AS subject_kind,
    subject.2 AS name,
    item.1 AS measure,
    intDiv(toDate(at, {tz:String}) - toDate({from:DateTime64(3, 'UTC')}, {tz:String}), 7) AS week,
    groupArray(assumeNotNull(item.2)) AS items
FROM
(
    SELECT
        assumeNotNull(deployed_at) AS at, [ifNull(service, '')] AS of_services, teams AS of_teams, true AS of_organisation,
        [('LEAD_TIME', lead_seconds), ('CODING', coding_seconds), ('PICKUP', pickup_seconds), ('REVIEW', review_seconds),
            ('DEPLOY', deploy_seconds)] AS measures
    FROM v_changes WHERE org = {org:String} AND counted AND deployed_at >= {from:DateTime64(3, 'UTC')}
    UNION ALL
    SELECT
        assumeNotNull(deployed_at), [ifNull(service, '')], [], false,
        [('LEAD_TIME', lead_seconds), ('CODING', coding_seconds), ('PICKUP', pickup_seconds), ('REVIEW', review_seconds),
            ('DEPLOY', deploy_seconds)]
    FROM fact_shared_changes FINAL WHERE org = {org:String} AND counted AND deployed_at >= {from:DateTime64(3, 'UTC')}
    UNION ALL
    SELECT merged_at, services, teams, true, [('MERGES', 1), ('SERVICE', toInt64(xxHash32(services[1])))]
    FROM v_changes WHERE org = {org:String} AND author_kind <> 'bot' AND merged_at >= {from:DateTime64(3, 'UTC')}
    UNION ALL
    SELECT
        ifNull(succeeded_at, created_at) AS deployed_at, [service], teams, true,
        [('DEPLOYMENTS', 1), ('SERVICE', toInt64(xxHash32(service))),
            ('FAILED', if(ifNull(deployed_at >= first_incident, true), toInt64(failed), NULL))]
    FROM v_deployments WHERE org = {org:String} AND counted AND deployed_at >= {from:DateTime64(3, 'UTC')}
    UNION ALL
    SELECT assumeNotNull(first_review_at), services, teams, true, [('FIRST_REVIEW', pickup_working_seconds)]
    FROM v_pull_requests WHERE org = {org:String} AND author_kind <> 'bot' AND NOT only_moves_changes
        AND first_review_at >= {from:DateTime64(3, 'UTC')}
    UNION ALL
    SELECT assumeNotNull(merged_at), services, teams, true, [('SIZE', toInt64(additions + deletions))]
    FROM v_pull_requests WHERE org = {org:String} AND author_kind <> 'bot' AND NOT only_moves_changes
        AND merged_at >= {from:DateTime64(3, 'UTC')}
    UNION ALL
    SELECT min(submitted_at), any(services), any(teams), true, [('REVIEWER', toInt64(xxHash32(person)))]
    FROM v_reviews WHERE org = {org:String} AND submitted_at >= {from:DateTime64(3, 'UTC')}
    GROUP BY source, repo_id, number, person
    UNION ALL
    -- A monorepo's runs count for each of its services, so they are reduced to one median per week first.
    SELECT runs.at, repositories.services, [], false, runs.measures
    FROM
    (
        SELECT
            source, repo_id, min(checked_at) AS at,
            [('RUN_TIME', toInt64(medianExact(run_seconds))), ('QUEUE_TIME', toInt64(medianExact(queued_seconds)))] AS measures
        FROM v_commit_checks WHERE org = {org:String} AND conclusion = 'success' AND checked_at >= {from:DateTime64(3, 'UTC')}
            AND head_sha IN (SELECT head_sha FROM fact_workflow_runs WHERE org = {org:String} AND started_at >= {from:DateTime64(3, 'UTC')})
        GROUP BY source, repo_id, toMonday(checked_at, {tz:String})
    ) AS runs
    JOIN (SELECT source, repo_id, groupArray(service) AS services FROM v_services WHERE org = {org:String} GROUP BY ALL)
        AS repositories USING (source, repo_id)
)
ARRAY JOIN arrayConcat(
    arrayMap(service -> ('service', service), of_services),
    arrayMap(team -> ('team', team), of_teams),
    if(of_organisation, [('organisation', {org:String})], [])) AS subject
ARRAY JOIN measures AS item
WHERE at <= {now:DateTime64(3, 'UTC')} AND name <> '' AND item.2 IS NOT NULL
GROUP BY subject_kind, name, measure, week
