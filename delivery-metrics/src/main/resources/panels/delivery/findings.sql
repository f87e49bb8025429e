-- title: Findings
-- order: 100
-- chart: findings
-- about: What changed in the last 26 weeks, whatever the time range. Findings with one cause are shown as one. A shift is a lasting change that a statistical test tells from chance. It checks the metrics of each service, each team and the organisation. The test misses small shifts, and most shifts of a small service. What happened in the same weeks need not be the cause.
-- A row is a main finding. A filter that selects an effect also selects its main finding.
-- Without a finding there is one row, whose kind is empty. Before the first computation there is no row.
WITH (
    SELECT groupUniqArray(service) FROM v_services WHERE org = {org:String} AND {repo_id:UInt64} <> 0 AND repo_id = {repo_id:UInt64}
) AS services_of_repository
SELECT computation.computed_at AS computed_at, tested_series, small_series, found.* EXCEPT (computed_at)
FROM (SELECT computed_at FROM internal_computed_findings WHERE org = {org:String}) AS computation
LEFT JOIN
(
    WITH
        ({service:String} = '' OR (subject_kind = 'service' AND subject = {service:String}))
            AND ({team:String} = '' OR team = {team:String})
            AND ({repo_id:UInt64} = 0 OR (subject_kind = 'service' AND has(services_of_repository, subject))) AS is_selected
    SELECT
        computed_at,
        countIf(is_selected AND verdict <> 'too little data') AS tested_series,
        countIf(is_selected AND verdict = 'too little data') AS small_series
    FROM internal_series
    WHERE org = {org:String}
    GROUP BY computed_at
) AS coverage USING (computed_at)
LEFT JOIN
(
    SELECT
        computed_at, position, kind, subject_kind, subject, metric, is_worse, since_day, previous_value, value, text, detail,
        stage, effects, weeks, weekly_values, count() OVER () AS all_rows
    FROM internal_findings(org = {org:String}, tz = {tz:String})
    WHERE position = main_position
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams) AND notEmpty(services), ['no team'], teams), {team:String}))
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64} OR (repo_id = 0 AND hasAny(services, services_of_repository)))
) AS found USING (computed_at)
ORDER BY position
LIMIT 200
