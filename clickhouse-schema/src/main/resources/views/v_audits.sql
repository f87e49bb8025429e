-- The result of each audit. Both `hookline audit` and the worker write them.
-- identity() hides the sorting key, which loses rows for a bound such as `< now()`: see views/v_events.sql.
CREATE VIEW ${database}.v_audits AS
SELECT * REPLACE (identity(audited_at) AS audited_at) FROM ${database}.audits FINAL;
