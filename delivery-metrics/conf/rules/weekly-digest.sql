-- rule: weekly-digest
-- to: digest
-- off: set HOOKLINE_DIGEST_URL (delivery-metrics/docs/digest-and-comments.md#the-weekly-digest)
-- expire: 5d
-- complete: true
-- backfill: false
-- text: *Weekly digest of {name}*, {monday}
-- text:
-- text: *Findings:* {finding_summary}
-- text: • {finding} {finding_detail}
-- text:
-- text: *Review queue:* {review_summary}
-- text: • <{review_url}|{review}> {review_title} – {review_wait}
-- text:
-- text: *Merged, not yet live:* {pending_summary}
-- text: • {pending_service}: {pending_wait}
--
-- One message for each team, and one for the whole organisation, whose team is ''. Each list has at most 5 lines.
WITH
    -- The last Monday whose 08:00 has passed.
    toDateTime(now(), {timezone:String}) AS local_now,
    toMonday(subtractDays(toDate(local_now), toHour(local_now) < 8)) AS monday,
    toDateTime(concat(toString(monday), ' 08:00:00'), {timezone:String}) AS due_at,
    (count, noun) -> concat(toString(count), ' ', noun, if(count = 1, '', 's')) AS plural,
    owners AS (SELECT DISTINCT service, team AS owner FROM v_services WHERE org = {org:String} AND team <> '')
SELECT
    if(team = '', 'organisation', concat('team:', team)) AS subject,
    toString(monday) AS cause,
    due_at AS at,
    monday,
    if(team = '', {org:String}, concat('team ', team)) AS name,
    multiIf(
        finding_count = 0 AND tested_series = 0,
            'Nothing could be tested, because there is too little data. A test needs 10 weeks with data, and 12 changes or deployments.',
        finding_count = 0, 'None. Where there is little data, a shift can go unnoticed.',
        finding_count > 5, concat('The first 5 of ', toString(finding_count), '.'), '') AS finding_summary,
    top_findings.2 AS finding,
    top_findings.3 AS finding_detail,
    if(for_reviewers + for_authors = 0, 'Empty.', concat(
        plural(for_reviewers, 'pull request'), ' for reviewers, ', toString(for_authors), ' back with the author.')) AS review_summary,
    top_reviews.2 AS review,
    top_reviews.3 AS review_url,
    top_reviews.4 AS review_title,
    top_reviews.5 AS review_wait,
    multiIf(
        service_count = 0, 'Nothing.',
        service_count > 5, concat('The first 5 of ', toString(service_count), ' services.'), '') AS pending_summary,
    top_services.2 AS pending_service,
    top_services.3 AS pending_wait
FROM
(
    -- The teams are determined as of Monday morning, so that later activity causes no extra digest.
    SELECT '' AS team
    UNION DISTINCT SELECT owner FROM owners
    UNION DISTINCT SELECT arrayJoin(teams) FROM v_changes
        WHERE org = {org:String} AND merged_at BETWEEN due_at - INTERVAL 4 WEEK AND due_at
    UNION DISTINCT SELECT arrayJoin(teams) FROM v_review_queue(at = now()) WHERE org = {org:String} AND waiting_since < toDateTime64(due_at, 3)
) AS all_teams
LEFT JOIN
(
    SELECT
        arrayJoin(arrayPushBack(teams, '')) AS team,
        count() AS finding_count,
        groupArraySorted(5)((
            position, text, trimLeft(concat(detail, arrayStringConcat(arrayMap(line -> concat(' ', line, '.'), effects)))))) AS top_findings
    FROM v_findings
    WHERE org = {org:String} AND position = main_position
    GROUP BY team
) AS team_findings USING team
LEFT JOIN
(
    SELECT arrayJoin([owner, '']) AS team, count() AS tested_series
    FROM (SELECT team AS owner FROM internal_series WHERE org = {org:String} AND verdict <> 'too little data')
    GROUP BY team
) AS team_series USING team
LEFT JOIN
(
    SELECT
        arrayJoin(arrayPushBack(teams, '')) AS team,
        countIf(next_actor = 'reviewers') AS for_reviewers,
        countIf(next_actor = 'author') AS for_authors,
        groupArraySorted(5)((
            assumeNotNull(waiting_since), concat(repo_name, '#', toString(number)), url, leftUTF8(title, 100),
            concat('waits for ', if(next_actor = 'author', 'its author', 'reviewers'), ' since ',
                toString(toDate(assumeNotNull(waiting_since), {timezone:String}))))) AS top_reviews
    FROM v_review_queue(at = now())
    WHERE org = {org:String} AND NOT is_inactive
    GROUP BY team
) AS team_reviews USING team
LEFT JOIN
(
    SELECT team, count() AS service_count, groupArraySorted(5)((oldest, service, concat(
        plural(changes, 'change'), ', waiting since ', toString(toDate(oldest, {timezone:String}))))) AS top_services
    FROM
    (
        -- A waiting change is listed for its own team, and for the team that owns the service.
        SELECT arrayJoin(arrayDistinct(arrayConcat(teams, [owner, '']))) AS team, service, count() AS changes, min(merged_at) AS oldest
        FROM (SELECT teams, merged_at, arrayJoin(pending_services) AS service FROM v_changes WHERE org = {org:String}) AS pending
        LEFT JOIN owners USING service
        GROUP BY team, service
    )
    GROUP BY team
) AS team_services USING team
-- After an outage, the digest waits for current findings.
WHERE (SELECT max(computed_at) FROM findings WHERE org = {org:String}) > due_at - INTERVAL 2 HOUR
