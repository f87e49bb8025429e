-- The results of `hookline audit` and of the worker's audits.
-- identity() hides the sorting key, which loses rows for a bound such as `< now()`: see docs/read/views.md.
CREATE VIEW ${database}.v_audits AS
SELECT * REPLACE (identity(audited_at) AS audited_at) FROM ${database}.audits FINAL;
