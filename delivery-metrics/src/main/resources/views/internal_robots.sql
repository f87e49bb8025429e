-- The accounts that count as humans but behave like bots. The role parameter is author or reviewer.
--
-- Such an account has at least 20, and more than a tenth, of the changes or first reviews in the organisation or in one
-- repository. Its median time is under 5 minutes, and under a tenth of that of the other accounts. An account that the
-- catalog assigns to a person is never listed.
--
-- The repository, team and service filters affect only the selected column, which counts the matching changes or first
-- reviews.
CREATE VIEW ${database}.internal_robots AS
SELECT
    robot.1 AS account,
    greatest(sumIf(length(robot.2), part = 0), sumIf(length(robot.2), part <> 0)) AS total,
    greatest(sumIf(robot.4, part = 0), sumIf(robot.4, part <> 0)) AS selected,
    argMax(own_median, length(robot.2)) AS median_seconds,
    argMax(others_median, length(robot.2)) AS others_median_seconds
FROM
(
    SELECT
        part, robot,
        arrayReduce('medianExact', robot.2) AS own_median,
        arrayReduce('medianExact', arrayFlatten(arrayFilter(other -> other.1 <> robot.1, accounts).3)) AS others_median
    FROM
    (
        SELECT part, groupArray((name, first_times, all_times, in_filter)) AS accounts, sum(length(first_times)) AS firsts
        FROM
        (
            SELECT
                part, name, groupArrayIf(seconds, is_first) AS first_times, groupArray(seconds) AS all_times,
                countIf(is_first AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
                    AND ({service:String} = '' OR has(services, {service:String}))
                    AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))) AS in_filter
            FROM
            (
                SELECT
                    repo_id, services, teams, if(author_kind = 'human', ifNull(concat(source, ':', author_login), ''), '') AS name,
                    assumeNotNull(lead_seconds) AS seconds, true AS is_first
                FROM ${database}.fact_changes FINAL
                WHERE {role:String} = 'author' AND org = {org:String} AND counted AND lead_seconds IS NOT NULL
                    AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
                UNION ALL
                -- A bot may always be the first reviewer, so the time of each account is measured to its own first
                -- review of a pull request.
                SELECT
                    request.repo_id, any(request.services), any(request.teams), concat(request.source, ':', reviewer.login),
                    assumeNotNull(min(dateDiff('second', request.ready_at, review.submitted_at))),
                    toBool(assumeNotNull(min(review.submitted_at) = any(request.first_review_at)))
                FROM
                (
                    SELECT source, repo_id, number, reviewer_id, submitted_at FROM ${database}.reviews FINAL
                    WHERE {role:String} = 'reviewer' AND org = {org:String} AND NOT deleted AND NOT is_by_author AND NOT reviewer_is_bot
                        AND kind <> 'verdict' AND submitted_at >= {from:DateTime64(3, 'UTC')}
                ) AS review
                JOIN
                (
                    SELECT source, repo_id, number, services, teams, ready_at, first_review_at FROM ${database}.v_pull_requests
                    WHERE {role:String} = 'reviewer' AND org = {org:String} AND ready_at IS NOT NULL
                        AND author_kind <> 'bot' AND NOT only_moves_changes
                        AND first_review_at >= {from:DateTime64(3, 'UTC')} AND first_review_at < {to:DateTime64(3, 'UTC')}
                ) AS request ON review.source = request.source AND review.repo_id = request.repo_id AND review.number = request.number
                JOIN (SELECT source, account_id, login FROM ${database}.v_accounts WHERE org = {org:String} AND kind = 'human') AS reviewer
                    ON review.source = reviewer.source AND review.reviewer_id = reviewer.account_id
                WHERE review.submitted_at >= request.first_review_at
                GROUP BY request.source, request.repo_id, request.number, reviewer.login
            )
            ARRAY JOIN [0, repo_id] AS part
            GROUP BY part, name
        )
        GROUP BY part
    )
    ARRAY JOIN arrayFilter(candidate -> candidate.1 <> '' AND length(candidate.2) >= 20 AND length(candidate.2) * 10 > firsts
        AND arrayReduce('medianExact', candidate.2) < 300, accounts) AS robot
)
WHERE own_median * 10 < others_median AND lowerUTF8(robot.1) NOT IN (
    SELECT lowerUTF8(arrayJoin(arrayFlatten(JSONExtractKeysAndValues(document, 'people', 'Array(String)').2)))
    FROM ${database}.catalogs FINAL WHERE org = {org:String}
    UNION ALL
    SELECT lowerUTF8(concat(source, ':', login)) FROM ${database}.v_accounts
    WHERE org = {org:String} AND person <> concat(source, ':', account_id))
GROUP BY account;
