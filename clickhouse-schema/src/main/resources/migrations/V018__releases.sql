-- Published releases. The catalog can count them as deployments.
CREATE TABLE IF NOT EXISTS ${database}.releases
(
    org           LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    source        LowCardinality(String) COMMENT 'provider, such as github',
    repo_id       UInt64 COMMENT 'repository',
    id            UInt64 COMMENT 'the provider''s id',
    tag           String COMMENT 'tag of the released commit',
    is_prerelease Bool COMMENT 'whether it is a pre-release',
    published_at  DateTime64(3, 'UTC') COMMENT 'when it was published',
    url           String COMMENT 'its page',
    version       UInt64 COMMENT 'the row with the highest version wins'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, source, repo_id, id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_releases TO ${database}.releases AS
WITH
    text -> if(match(text, '^(19[7-9]|20[0-9])[0-9]-'), parseDateTime64BestEffortOrNull(text, 3, 'UTC'), NULL) AS time,
    JSONExtract(ifNull(payload, ''), 'Tuple(
        release Tuple(
            id UInt64, tag_name String, prerelease Bool, published_at String, updated_at String, html_url String))') AS body,
    (body).release AS release,
    time((release).published_at) AS published
SELECT
    org,
    source,
    repo_id,
    (release).id AS id,
    (release).tag_name AS tag,
    (release).prerelease AS is_prerelease,
    assumeNotNull(published) AS published_at,
    (release).html_url AS url,
    toUInt64(toUnixTimestamp64Milli(assumeNotNull(coalesce(time((release).updated_at), published)))) * 4194304
        + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_github_delivery
WHERE event_type = 'release' AND source = 'github' AND repo_id > 0 AND id > 0 AND published IS NOT NULL;
