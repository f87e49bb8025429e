-- The weeks without any event about code or deployments, such as those between an import and the first webhook. An
-- imported clone has few events with many commits each, so it covers every week from its first commit to its last
-- commit or release.
SELECT number AS week FROM numbers({weeks:UInt8})
WHERE week NOT IN
(
    SELECT intDiv(period_start - toDate({from:DateTime64(3, 'UTC')}, {tz:String}), 7)
    FROM internal_event_counts(org = {org:String}, period = 'week', tz = {tz:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {now:DateTime64(3, 'UTC')})
    WHERE source NOT IN ('jira', 'pagerduty', 'alertmanager') AND NOT startsWith(source, 'custom-')
)
AND week NOT IN
(
    WITH intDiv(toDate(greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String}) - toDate({from:DateTime64(3, 'UTC')}, {tz:String}), 7) AS week_of_row
    SELECT arrayJoin(range(min(week_of_row), max(week_of_row) + 1))
    FROM
    (
        SELECT repo_id, merged_at AS at FROM v_changes WHERE org = {org:String} AND source = 'git'
        UNION ALL
        SELECT repo_id, assumeNotNull(succeeded_at) FROM v_deployments WHERE org = {org:String} AND source = 'git' AND counted
    )
    WHERE at <= {now:DateTime64(3, 'UTC')}
    GROUP BY repo_id
    HAVING max(at) >= {from:DateTime64(3, 'UTC')}
)
