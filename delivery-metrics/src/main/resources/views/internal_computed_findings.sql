-- When each organisation's findings were last computed, even if there was no series to test.
CREATE VIEW ${database}.internal_computed_findings AS
SELECT * EXCEPT (findings, series, main_positions, effect_lines) FROM ${database}.findings FINAL;
