-- One row for each service's repository, and another for its Jira project. Join it to find the services of CI runs and
-- issues.
CREATE VIEW ${database}.v_services AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_services FINAL;
