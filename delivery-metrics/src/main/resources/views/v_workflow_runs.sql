-- Attempts of CI runs. A re-run is a new attempt of the same run.
CREATE VIEW ${database}.v_workflow_runs AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_workflow_runs FINAL;
