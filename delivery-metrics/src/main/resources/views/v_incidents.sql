-- Incidents with the deployment that caused each.
CREATE VIEW ${database}.v_incidents AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_incidents FINAL;
