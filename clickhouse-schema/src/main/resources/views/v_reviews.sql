-- Reviews by humans, without comments. GitHub reports an author's reply as a review too; those are left out.
CREATE MATERIALIZED VIEW ${database}.v_reviews REFRESH EVERY 30 SECOND DEPENDS ON ${database}.v_teams
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    repo_id      UInt64 COMMENT 'repository',
    number       UInt64 COMMENT 'number of the pull request',
    id           UInt64 COMMENT 'the provider''s id of the review',
    submitted_at DateTime64(3, 'UTC') COMMENT 'when it was submitted',
    state        LowCardinality(String) COMMENT 'approved, changes_requested, commented or dismissed',
    person       String COMMENT 'reviewer, as in v_accounts',
    teams        Array(String) COMMENT 'teams of the reviewer at that time'
)
ENGINE = MergeTree ORDER BY (org, submitted_at) EMPTY AS
SELECT
    org, source, repo_id, number, id, submitted_at, state, person,
    arraySort(arrayDistinct(arrayFilter(
        period -> period.2 <= submitted_at AND ifNull(submitted_at < period.3, true), periods).1)) AS teams
FROM
(
    SELECT *, cityHash64(org, source, reviewer_id) AS account
    FROM ${database}.reviews FINAL WHERE kind = 'review' AND NOT deleted AND NOT is_by_author
) AS review
INNER JOIN
(
    SELECT cityHash64(org, source, account_id) AS account, person, periods
    FROM ${database}.v_accounts
    LEFT JOIN
    (
        SELECT org, person, groupArray((team, member_from, member_until)) AS periods
        FROM ${database}.v_teams GROUP BY org, person
    ) AS memberships USING (org, person)
    WHERE kind = 'human'
) AS reviewer USING (account);
