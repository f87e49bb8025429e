-- Issues of GitHub, GitLab and Jira.
CREATE VIEW ${database}.v_issues AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_issues FINAL;
