-- The reviews and comments of a period that do not count because of who wrote them, as ReviewTimes.counts decides.
-- The reason is bot, agent or outsider.
CREATE VIEW ${database}.internal_ignored_reviews AS
SELECT
    review.source AS source, review.repo_id AS repo_id, review.number AS number, review.state AS state,
    review.reviewer_id AS reviewer_id, review.reviewer_is_bot AS is_marked_as_bot, account.login AS login,
    multiIf(account.kind IN ('bot', 'agent'), account.kind, review.reviewer_is_bot, 'bot', 'outsider') AS reason
FROM
(
    SELECT source, repo_id, number, state, reviewer_id, reviewer_is_bot, is_by_outsider, submitted_at
    FROM ${database}.reviews FINAL
    WHERE org = {org:String} AND NOT deleted AND NOT is_by_author AND reviewer_id <> '' AND kind <> 'verdict'
        AND submitted_at >= {from:DateTime64(3, 'UTC')} AND submitted_at < {to:DateTime64(3, 'UTC')}
) AS review
LEFT JOIN (SELECT * FROM ${database}.v_accounts WHERE org = {org:String}) AS account
    ON review.source = account.source AND review.reviewer_id = account.account_id
LEFT JOIN
(
    SELECT person, max(ifNull(member_until, toDateTime64('2200-01-01', 3, 'UTC'))) AS last_until
    FROM ${database}.v_team_memberships WHERE org = {org:String} GROUP BY person
) AS member ON account.person = member.person
WHERE reason <> 'outsider' OR (review.is_by_outsider AND review.submitted_at >= member.last_until);
