-- hookline: needs users
-- hookline: optional
-- A view with a definer runs with its reader's settings, except those that are constant for the definer.
-- These settings take an expression, which the reader could otherwise run with the definer's grants.
ALTER USER hookline_auditor MODIFY SETTINGS additional_result_filter CONST;
ALTER USER hookline_tables MODIFY SETTINGS additional_table_filters CONST, additional_result_filter CONST,
    parallel_replicas_custom_key CONST;
