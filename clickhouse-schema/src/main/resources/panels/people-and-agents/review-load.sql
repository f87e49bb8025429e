-- title: Review load
-- order: 330
-- chart: table
-- about: Submitted reviews by the reviewer's team. Reviewers without a team are left out.
SELECT
    arrayJoin(teams) AS team,
    concat('team:', team) AS link,
    count() AS reviews,
    uniqExact(person) AS reviewers,
    reviews / reviewers AS reviews_per_reviewer
FROM v_reviews
WHERE org = {org:String}
    AND submitted_at >= {from:DateTime64(3, 'UTC')} AND submitted_at < {to:DateTime64(3, 'UTC')}
    AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
    AND ({service:String} = '' OR has(services, {service:String}))
    AND ({team:String} = '' OR team = {team:String})
GROUP BY team
ORDER BY reviews DESC, team
