-- hookline: needs users
-- hookline: optional
-- A merge stores the minimum and maximum of every column. Skipping parts by them has the same fault as a minmax index
-- on a DateTime64 column (ClickHouse's issue 113993).
ALTER USER hookline_writer MODIFY SETTINGS use_statistics_for_part_pruning = 0 CONST;
ALTER USER hookline_auditor MODIFY SETTINGS use_statistics_for_part_pruning = 0 CONST;
ALTER USER hookline_analyst MODIFY SETTINGS use_statistics_for_part_pruning = 0 CONST;
ALTER USER hookline_tables MODIFY SETTINGS use_statistics_for_part_pruning = 0 CONST;
