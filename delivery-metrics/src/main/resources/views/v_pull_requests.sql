-- Pull requests, with their times, reviews and deployment.
CREATE VIEW ${database}.v_pull_requests
(only_moves_changes Bool COMMENT 'whether it is a promotion or a backport, which the figures of pull requests leave out') AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted),
    toBool(ifNull(why_not, '') IN ('promotion', 'backport')) AS only_moves_changes
FROM ${database}.fact_pull_requests FINAL;
