-- A minmax index on a DateTime64 column skips rows that match a bound such as `< now()` (ClickHouse's issue 113993).
ALTER TABLE ${database}.fact_workflow_jobs
    DROP INDEX IF EXISTS by_finished_at,
    ADD INDEX IF NOT EXISTS by_finish (toUnixTimestamp64Milli(finished_at), toDate(finished_at)) TYPE minmax GRANULARITY 1;

ALTER TABLE ${database}.fact_workflow_jobs MATERIALIZE INDEX by_finish;
