-- Each service with merged changes that are not deployed yet. The columns are the components of the Stall record.
--
-- known_until ends at the provider's last event, or at a clone's last commit, because later deployments would be
-- unknown. A service whose waiting changes were all merged before `from` counts as retired, and is left out.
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
        toUnixTimestamp(if(min(source = 'git'), max(merged_at), least(max(last_hour) + 3600, {now:DateTime64(3, 'UTC')}))) AS known_until
    FROM v_changes
    LEFT JOIN
    (
        SELECT source, max(hour) AS last_hour FROM events_by_hour
        WHERE org = {org:String} AND hour BETWEEN {from:DateTime64(3, 'UTC')} AND {now:DateTime64(3, 'UTC')}
        GROUP BY source
    ) AS providers USING (source)
    WHERE org = {org:String} AND notEmpty(pending_services) AND merged_at <= {now:DateTime64(3, 'UTC')}
    GROUP BY service
    HAVING max(merged_at) >= {from:DateTime64(3, 'UTC')}
) AS pending USING (service)
ORDER BY waiting DESC, service
