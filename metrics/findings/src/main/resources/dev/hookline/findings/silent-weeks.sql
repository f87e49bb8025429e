-- The weeks without any event about code or deployments, as between an import and the first webhook.
SELECT number AS week FROM numbers({weeks:UInt8})
WHERE week NOT IN
(
    SELECT intDiv(toDate(hour, {tz:String}) - toDate({from:DateTime64(3, 'UTC')}, {tz:String}), 7)
    FROM events_by_hour
    WHERE org = {org:String} AND source NOT IN ('jira', 'pagerduty', 'alertmanager') AND NOT startsWith(source, 'custom-')
        AND hour BETWEEN {from:DateTime64(3, 'UTC')} AND {now:DateTime64(3, 'UTC')}
)
