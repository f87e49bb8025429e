-- Issues of GitHub, GitLab and Jira.
-- The assignee's name is joined here, so a rename needs no new facts. Reading it from v_accounts would scan all pull requests.
CREATE VIEW ${database}.v_issues
(
    assignee_login Nullable(String) COMMENT 'newest login of its assignee, or in Jira the name; NULL if there is none, or no event has given it',
    is_work        Bool COMMENT 'whether it is no epic, no sub-task, and not resolved with a why_not; to count open issues as the page does, also require why_not IS NULL'
) AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted, account_org, account_source, account_id),
    toBool(NOT is_epic AND NOT is_subtask AND (resolved_at IS NULL OR why_not IS NULL)) AS is_work
FROM ${database}.fact_issues FINAL
LEFT ANY JOIN
(
    SELECT org AS account_org, source AS account_source, account_id, nullIf(argMax(login, (version, login)), '') AS assignee_login
    FROM ${database}.accounts FINAL GROUP BY org, source, account_id
) AS account ON org = account_org AND source = account_source AND assignee_id = account_id;
