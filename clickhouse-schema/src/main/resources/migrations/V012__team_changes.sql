-- Joining and leaving teams. GitHub's events about this have no time, so the time of receipt counts, and each event
-- keeps its row.
CREATE TABLE IF NOT EXISTS ${database}.team_changes
(
    org        LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source     LowCardinality(String) COMMENT 'provider, such as github',
    event_id   String COMMENT 'event that reported the change',
    at         DateTime64(3, 'UTC') COMMENT 'when the event was received; 1970 for imported members',
    team_id    UInt64 COMMENT 'team; 0 if the account left the organisation, and with it every team',
    team       String COMMENT 'short name (slug) of the team',
    account_id String COMMENT 'account; empty if the team was deleted, and everybody left it',
    joined     Bool COMMENT 'whether it joined; otherwise it left',
    version    UInt64 COMMENT 'of several copies of an event the one received first wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, event_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_team_changes TO ${database}.team_changes AS
WITH JSONExtract(ifNull(payload, ''), 'Tuple(
    team Tuple(id UInt64, slug String),
    member Tuple(id UInt64),
    membership Tuple(user Tuple(id UInt64)))') AS body,
    if(event_type = 'organization', (body).membership.user.id, (body).member.id) AS account
SELECT
    org,
    source,
    event_id,
    if(startsWith(event_id, 'import:'), toDateTime64(0, 3, 'UTC'), event_time) AS at,
    (body).team.id AS team_id,
    (body).team.slug AS team,
    if(account > 0, toString(account), '') AS account_id,
    action = 'added' AS joined,
    version
FROM ${database}.routed_github_planning
WHERE (event_type, action) IN (
        ('membership', 'added'), ('membership', 'removed'), ('team', 'deleted'), ('organization', 'member_removed'))
    AND source = 'github' AND (team_id > 0 OR event_type = 'organization') AND (account > 0 OR event_type = 'team');
