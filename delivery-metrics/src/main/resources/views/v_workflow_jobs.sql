-- Jobs of CI runs that have started or ended. Join v_workflow_runs for the branch and the commit.
CREATE VIEW ${database}.v_workflow_jobs AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_workflow_jobs FINAL;
