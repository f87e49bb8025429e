-- Each service with its repository, and once more with its Jira project. It ties CI runs and issues to services.
CREATE VIEW ${database}.v_services AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_services FINAL;
