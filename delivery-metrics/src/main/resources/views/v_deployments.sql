-- Deployments, with the failures that followed them.
CREATE VIEW ${database}.v_deployments AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_deployments FINAL;
