-- Issues of GitHub, GitLab and Jira.
CREATE VIEW ${database}.v_issues
(is_work Bool COMMENT 'whether the figures of issues count it: it is no epic, no sub-task, and not resolved with a why_not') AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted),
    toBool(NOT is_epic AND NOT is_subtask AND (resolved_at IS NULL OR why_not IS NULL)) AS is_work
FROM ${database}.fact_issues FINAL;
