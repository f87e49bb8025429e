-- title: Services at a glance
-- order: 182
-- chart: value
-- about: Rollouts to production, compared with the previous period. Only successful rollouts count.
WITH (SELECT known FROM internal_knows_failures(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String})) > 0 AS knows_failures
SELECT
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS period_start,
    ('Services that deployed', '', 'at least once', uniqExact(service)) AS deploying_services,
    ('Teams that shipped', '', 'with a deployment that counts for them', uniqExactArray(teams)) AS deploying_teams,
    ('Deployments', 'deployment-frequency', 'to production', count()) AS deployments,
    ('Failed deployments', 'deployment-frequency:failed', 'known to have needed intervention', if(knows_failures, countIf(failed), NULL)) AS failed_deployments
FROM internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = toDateTime64(0, 3, 'UTC'), `to` = {to:DateTime64(3, 'UTC')})
WHERE counted
GROUP BY GROUPING SETS ((age), (age, period_start))
