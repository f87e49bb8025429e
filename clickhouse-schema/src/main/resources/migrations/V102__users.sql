-- hookline: needs users
-- hookline: skip after V002
-- The users, with their grants and limits. V103 has the grants that Hookline can do without. The embedded engine
-- cannot run CREATE USER: the first line skips the migration there, and UsersXml converts both files to users.xml.
-- Passwords are sent as hashes, so no error message or server log can contain one.

-- Settings that several users have:
-- * The CONST settings of formats name a file or a URL that a format would open.
-- * use_query_condition_cache: a query with certain join settings can put a wrong entry into that cache, and later
--   queries then lose rows (ClickHouse's issue 111897).
-- * min_free_disk_space_for_temporary_data: a query that spills fails before less than 1 GiB is free. That is above
--   the 256 MiB at which Hookline's tables refuse inserts, so events are still stored. A join would spill without a
--   look at the free space, so max_bytes_ratio_before_external_join keeps it in memory.

-- The job only inserts and reads.
CREATE USER IF NOT EXISTS hookline_job
    IDENTIFIED WITH sha256_hash BY ${job_password_sha256}
    SETTINGS
        use_query_condition_cache = 0 CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;

GRANT SELECT, INSERT ON ${database}.* TO hookline_job;

-- The sink checks its target tables and its own settings before it writes.
GRANT SELECT ON system.tables TO hookline_job;
GRANT SELECT ON system.columns TO hookline_job;
GRANT SELECT ON system.settings TO hookline_job;
GRANT SELECT ON system.merge_tree_settings TO hookline_job;
GRANT SELECT ON system.replicated_merge_tree_settings TO hookline_job;

-- The worker and the commands that write. Rebuild creates and drops staging tables, and so does RESTORE.
CREATE USER IF NOT EXISTS hookline_writer
    IDENTIFIED WITH sha256_hash BY ${writer_password_sha256}
    SETTINGS
        use_query_condition_cache = 0 CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;

GRANT SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, OPTIMIZE, SHOW, BACKUP
    ON ${database}.* TO hookline_writer;

-- The worker finds new inserts, and waits for mutations and backups.
GRANT SELECT ON system.backups TO hookline_writer;
GRANT SELECT ON system.clusters TO hookline_writer;
GRANT SELECT ON system.columns TO hookline_writer;
GRANT SELECT ON system.databases TO hookline_writer;
GRANT SELECT ON system.merge_tree_settings TO hookline_writer;
GRANT SELECT ON system.merges TO hookline_writer;
GRANT SELECT ON system.mutations TO hookline_writer;
GRANT SELECT ON system.parts TO hookline_writer;
GRANT SELECT ON system.processes TO hookline_writer;
GRANT SELECT ON system.replicas TO hookline_writer;
GRANT SELECT ON system.replicated_merge_tree_settings TO hookline_writer;
GRANT SELECT ON system.settings TO hookline_writer;
GRANT SELECT ON system.tables TO hookline_writer;
GRANT SELECT ON system.view_refreshes TO hookline_writer;

-- Backups are listed with table functions, which need this grant.
GRANT CREATE TEMPORARY TABLE ON *.* TO hookline_writer;

-- The auditor only reads, payloads included. With readonly = 2 a client such as the console can lower the limits.
-- A limit of 0 means "unlimited", hence MIN 1.
-- The views without payloads read as the auditor. Such a view runs with its reader's settings, except those that are
-- constant for the definer. The last three settings take an expression, which would run with the auditor's grants.
CREATE USER IF NOT EXISTS hookline_auditor
    IDENTIFIED WITH sha256_hash BY ${auditor_password_sha256}
    SETTINGS
        readonly = 2,
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 4000000000 MIN 1 MAX 4000000000,
        max_bytes_before_external_group_by = 700000000,
        max_bytes_ratio_before_external_join = 0,
        min_free_disk_space_for_temporary_data = 1073741824 CONST,
        max_untracked_memory CONST,
        use_query_condition_cache = 0 CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST,
        additional_table_filters CONST,
        additional_result_filter CONST,
        parallel_replicas_custom_key CONST;

GRANT SELECT, SHOW ON ${database}.* TO hookline_auditor;

-- An audit finds new inserts by them. They show only tables that the user may see.
GRANT SELECT ON system.parts TO hookline_auditor;
GRANT SELECT ON system.mutations TO hookline_auditor;

-- The analyst only reads, with the same limits, and sees no payloads.
CREATE USER IF NOT EXISTS hookline_analyst
    IDENTIFIED WITH sha256_hash BY ${analyst_password_sha256}
    SETTINGS
        readonly = 2,
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 4000000000 MIN 1 MAX 4000000000,
        max_bytes_before_external_group_by = 700000000,
        max_bytes_ratio_before_external_join = 0,
        min_free_disk_space_for_temporary_data = 1073741824 CONST,
        max_untracked_memory CONST,
        use_query_condition_cache = 0 CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;

GRANT SELECT, SHOW ON ${database}.* TO hookline_analyst;

-- Revoking only the column is not enough: a subquery can set additional_table_filters, in which ClickHouse checks no grants.
-- A view runs with the rights of its reader by default, so this also closes every new view on these tables.
REVOKE SELECT ON ${database}.normalized_events FROM hookline_analyst;
REVOKE SELECT ON ${database}.rejected_events FROM hookline_analyst;

-- The staging tables of a restore and of an erasure have payloads. Those of a rebuild have none.
REVOKE SELECT ON ${database}.restore_* FROM hookline_analyst;
REVOKE SELECT ON ${database}.erase_* FROM hookline_analyst;
