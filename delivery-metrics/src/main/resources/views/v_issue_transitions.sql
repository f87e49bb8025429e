-- Changes of an issue's status or resolution.
CREATE VIEW ${database}.v_issue_transitions AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_issue_transitions FINAL;
