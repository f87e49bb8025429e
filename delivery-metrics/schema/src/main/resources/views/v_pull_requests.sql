-- Pull requests with all their times, and the deployment that delivered each.
CREATE VIEW ${database}.v_pull_requests AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_pull_requests FINAL;
