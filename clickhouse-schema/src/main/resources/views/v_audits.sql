-- The results of `hookline audit` and of the worker's audits.
CREATE VIEW ${database}.v_audits AS
SELECT * FROM ${database}.audits FINAL;
