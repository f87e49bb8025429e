ALTER TABLE ${database}.fact_pull_requests
    ADD COLUMN IF NOT EXISTS labels Array(LowCardinality(String)) COMMENT 'names of its labels' AFTER title;
