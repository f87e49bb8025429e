-- title: Authors at a glance
-- order: 300
-- chart: value
-- about: Merged pull requests, compared with the previous period. Promotions and backports are left out. Hookline sees an AI assistant only if a commit message names it, as in Co-authored-by. The true assisted share can be higher.
WITH merged_at AS at
SELECT
    (at < {from:DateTime64(3, 'UTC')}) + (at < {before:DateTime64(3, 'UTC')}) AS age,
    toDate(dateTrunc({period:String}, greatest(at, {from:DateTime64(3, 'UTC')}), {tz:String})) AS period_start,
    ('Merged, with bots', 'authors', 'pull requests', count()) AS merged,
    ('AI-assisted, at least', 'authors:assisted', 'pull request',
        avg(author_kind = 'human' AND assistant IS NOT NULL), count()) AS assisted_share,
    ('By coding agents', 'authors:agents', 'pull request', avg(author_kind = 'agent'), count()) AS agents_share,
    ('By other bots', 'authors:bots', 'pull request', avg(author_kind = 'bot'), count()) AS bots_share
FROM v_pull_requests
WHERE org = {org:String} AND ifNull(why_not, '') NOT IN ('promotion', 'backport') AND at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
GROUP BY GROUPING SETS ((age), (age, period_start))
