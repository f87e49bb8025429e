-- title: Review load
-- order: 280
-- chart: table
-- about: How each team's reviews are spread over its reviewers. A review counts for the team of the reviewer, or else of the service. Each review counts, also a repeated review or the review of a bot's pull request. The spread has the counts of the ten busiest reviewers, without their names.
SELECT
    team,
    concat('team:', team) AS link,
    sum(given) AS reviews,
    count() AS reviewers,
    concat(arrayStringConcat(arraySlice(arrayReverseSort(groupArray(given)), 1, 10), ', '), if(reviewers > 10, ', …', '')) AS reviews_of_each,
    max(given) / reviews AS busiest_reviewer_share
FROM
(
    SELECT if(empty(teams), 'no team', teams[1]) AS team, person, count() AS given
    FROM v_reviews
    WHERE org = {org:String}
        AND submitted_at >= {from:DateTime64(3, 'UTC')} AND submitted_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR team = {team:String})
    GROUP BY team, person
)
GROUP BY team
ORDER BY team = 'no team', team
