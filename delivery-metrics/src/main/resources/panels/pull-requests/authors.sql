-- title: Who writes the changes
-- order: 240
-- chart: stacked
-- unit: merged pull requests
-- about: Merged pull requests by kind of author. Agents are coding agents such as Copilot. A human's pull request is assisted if a commit message names an AI assistant. The true number of assisted pull requests can be higher.
-- explains: authors
SELECT p.period_start AS period_start, humans, assisted, agents, bots
FROM internal_periods(period = {period:String}, tz = {tz:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS p
LEFT JOIN
(
    SELECT
        toDate(dateTrunc({period:String}, merged_at, {tz:String})) AS period_start,
        countIf(author_kind = 'human' AND assistant IS NULL) AS humans,
        countIf(author_kind = 'human' AND assistant IS NOT NULL) AS assisted,
        countIf(author_kind = 'agent') AS agents,
        countIf(author_kind = 'bot') AS bots
    FROM v_pull_requests
    WHERE org = {org:String} AND NOT only_moves_changes
        AND merged_at >= {from:DateTime64(3, 'UTC')} AND merged_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    GROUP BY period_start
) AS r ON p.period_start = r.period_start
ORDER BY period_start
