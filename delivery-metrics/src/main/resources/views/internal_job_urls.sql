-- The URL of each stored version of a job. The highest version is the current one.
--
-- URLs are 70 % of the bytes that the jobs panel would read, so the panel aggregates without them and then looks up the
-- few that it shows here. The view omits FINAL, so that ClickHouse reads URLs only from the granules with those jobs.
CREATE VIEW ${database}.internal_job_urls
(
    org         LowCardinality(String) COMMENT 'organisation',
    repo_name   LowCardinality(String) COMMENT 'name of the repository in this version',
    job_id      UInt64 COMMENT 'the provider''s id',
    finished_at Nullable(DateTime64(3, 'UTC')) COMMENT 'when it ended; NULL while it runs',
    url         String COMMENT 'its page; empty if unknown',
    version     UInt64 COMMENT 'version of the fact'
) AS
SELECT org, repo_name, job_id, finished_at, url, version FROM ${database}.fact_workflow_jobs;
