-- Who was in which team, and when: from the provider's events and from the catalog.
CREATE MATERIALIZED VIEW ${database}.v_teams REFRESH EVERY 30 SECOND
(
    org          LowCardinality(String) COMMENT 'organisation',
    team         String COMMENT 'short name (slug) of the team',
    person       String COMMENT 'member, as in v_accounts',
    member_from  DateTime64(3, 'UTC') COMMENT 'start of the membership; 1970 for members from before the first event',
    member_until Nullable(DateTime64(3, 'UTC')) COMMENT 'end of the membership; NULL for current members'
)
ENGINE = MergeTree ORDER BY (org, person) EMPTY AS
WITH
    changes AS (SELECT * FROM ${database}.team_changes FINAL),
    members AS
    (
        SELECT DISTINCT org, source, team_id, account_id FROM changes WHERE team_id > 0 AND account_id <> ''
    ),
    steps AS
    (
        SELECT org, source, team_id, account_id, at, event_id, joined FROM changes WHERE team_id > 0 AND account_id <> ''
        UNION ALL
        -- Everybody leaves a deleted team, and an account that leaves the organisation leaves every team.
        SELECT member.org, member.source, member.team_id, member.account_id, change.at, change.event_id, false
        FROM members AS member
        INNER JOIN (SELECT * FROM changes WHERE team_id = 0 OR account_id = '') AS change
            ON member.org = change.org AND member.source = change.source
        WHERE change.team_id = member.team_id OR change.account_id = member.account_id
    ),
    ordered AS
    (
        SELECT *, row_number() OVER history AS step, leadInFrame(toNullable(at)) OVER history AS next_at
        FROM steps
        WINDOW history AS (
            PARTITION BY org, source, team_id, account_id ORDER BY at, event_id
            ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING)
    ),
    memberships AS
    (
        SELECT
            period.org AS org,
            team.name AS team,
            account.person AS person,
            if(period.joined, period.at, toDateTime64(0, 3, 'UTC')) AS member_from,
            if(period.joined, period.next_at, period.at) AS left_at,
            false AS is_listed
        -- If the first event is about leaving, the account was a member before.
        FROM (SELECT * FROM ordered WHERE joined OR step = 1) AS period
        INNER JOIN
        (
            SELECT org, source, team_id, argMaxIf(team, (at, event_id), team <> '') AS name
            FROM changes WHERE team_id > 0 GROUP BY org, source, team_id
        ) AS team ON period.org = team.org AND period.source = team.source AND period.team_id = team.team_id
        INNER JOIN ${database}.v_accounts AS account
            ON period.org = account.org AND period.source = account.source AND period.account_id = account.account_id
        UNION ALL
        SELECT
            listed.org AS org,
            listed.team.name AS team,
            if(account.person <> '', account.person, listed.member) AS person,
            toDateTime64(0, 3, 'UTC') AS member_from,
            NULL AS left_at,
            true AS is_listed
        FROM
        (
            SELECT org, team, arrayJoin(team.members) AS member
            FROM (SELECT org, arrayJoin(teams) AS team FROM ${database}.v_catalog)
        ) AS listed
        LEFT JOIN
        (
            SELECT org, person, arrayJoin([concat(source, ':', account_id), concat(source, ':', login)]) AS name
            FROM ${database}.v_accounts
        ) AS account ON listed.org = account.org AND lower(listed.member) = lower(account.name)
    )
SELECT DISTINCT
    org, team, person, member_from,
    -- A member from the catalog stays until an event ends the membership.
    if(is_listed, min(left_at) OVER (PARTITION BY org, team, person), left_at) AS member_until
FROM memberships;
