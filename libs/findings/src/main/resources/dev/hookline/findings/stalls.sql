-- Each service with changes that wait: the components of Stall.
-- A clone says nothing about the time after its last commit.
SELECT
    service,
    arraySort(arrayFilter(at -> at >= arrayMax(times) - 26 * 7 * 86400, times)) AS deployments,
    waiting,
    oldest_merge,
    known_until
FROM
(
    SELECT service, groupArray(toUnixTimestamp(assumeNotNull(succeeded_at))) AS times
    FROM v_deployments
    WHERE org = {org:String} AND counted
        AND succeeded_at >= {from:DateTime64(3, 'UTC')} - INTERVAL 52 WEEK AND succeeded_at <= {now:DateTime64(3, 'UTC')}
    GROUP BY service
) AS deployed
JOIN
(
    SELECT
        arrayJoin(pending_services) AS service,
        count() AS waiting,
        toUnixTimestamp(min(merged_at)) AS oldest_merge,
        toUnixTimestamp(if(min(source = 'git'), max(merged_at), {now:DateTime64(3, 'UTC')})) AS known_until
    FROM v_changes
    WHERE org = {org:String} AND notEmpty(pending_services) AND merged_at <= {now:DateTime64(3, 'UTC')}
    GROUP BY service
) AS pending USING (service)
ORDER BY waiting DESC, service
