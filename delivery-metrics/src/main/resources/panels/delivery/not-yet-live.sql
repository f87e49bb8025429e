-- title: Merged, not yet live
-- order: 145
-- chart: table
-- fold: early
-- about: Changes that wait for a deployment now, the oldest first. No known production deployment contains them. The time range does not apply. Reverted changes and services that never deployed are left out. If a change waits for several services, the last deployment shown is the oldest of theirs.
WITH (
    SELECT mapFromArrays(groupArray(service), groupArray(at))
    FROM (SELECT service, max(assumeNotNull(succeeded_at)) AS at FROM v_deployments WHERE org = {org:String} AND counted GROUP BY service)
) AS last_deployments
SELECT
    concat(repo_name, ifNull(concat('#', toString(number)), concat('@', substring(id, 1, 7)))) AS change,
    concat('change:', change_key) AS link,
    greatest(0, dateDiff('second', merged_at, now64(3))) AS waiting_seconds,
    title,
    pending_services AS not_yet_in,
    arrayMap(name -> concat('service:', name), pending_services) AS not_yet_in_link,
    arrayReduce('minOrNull', arrayMap(name -> last_deployments[name], arrayFilter(
        name -> mapContains(last_deployments, name) AND ({service:String} = '' OR name = {service:String}), pending_services))) AS service_last_deployed,
    url,
    count() OVER () AS all_rows
FROM v_changes
WHERE org = {org:String} AND notEmpty(pending_services)
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    AND ({service:String} = '' OR has(pending_services, {service:String}))
ORDER BY merged_at, change
LIMIT 50
