-- The repository and Jira project of each service. Each has a row. Join it to find the services of CI runs and issues.
CREATE VIEW ${database}.v_services AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_services FINAL;
