-- The results of `hookline audit`.
CREATE VIEW ${database}.v_audits AS
SELECT * FROM ${database}.audits FINAL;
