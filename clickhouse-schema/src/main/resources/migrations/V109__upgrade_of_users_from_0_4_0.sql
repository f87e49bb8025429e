-- hookline: needs users
-- hookline: optional
-- Gives users that 0.4.0 has created the settings and grants of V102 and V103. It runs for a new database too, because users
-- belong to the server.

-- Without these, the analyst can read payloads through a view with a definer.
ALTER USER hookline_auditor MODIFY SETTINGS additional_result_filter CONST;
ALTER USER hookline_tables MODIFY SETTINGS additional_table_filters CONST, additional_result_filter CONST,
    parallel_replicas_custom_key CONST;

-- 0.4.0 had these in optional migrations, so they may be missing.
ALTER USER hookline_job MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_writer MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_auditor MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_analyst MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_analyst MODIFY SETTINGS min_free_disk_space_for_temporary_data = 1073741824 CONST,
    max_bytes_ratio_before_external_join = 0;
ALTER USER hookline_auditor MODIFY SETTINGS min_free_disk_space_for_temporary_data = 1073741824 CONST,
    max_bytes_ratio_before_external_join = 0;
ALTER USER hookline_tables MODIFY SETTINGS min_free_disk_space_for_temporary_data = 1073741824 CONST,
    max_bytes_ratio_before_external_join = 0,
    min_free_disk_bytes_to_perform_insert = 1073741824 CONST;

-- Without it, the sink refuses replicated tables.
GRANT SYSTEM SYNC REPLICA ON ${database}.* TO hookline_job;
