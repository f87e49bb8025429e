-- hookline: needs users
-- hookline: optional
-- hookline: skip after V029 V032 V038
-- What Hookline can run without. If the migration's user may not run a statement, migrate prints it.

-- The queries of derived tables run as this user. Nobody can log in, because no known password has this hash.
-- V102__users.sql explains the settings.
CREATE USER IF NOT EXISTS hookline_tables
    IDENTIFIED WITH sha256_hash BY '0000000000000000000000000000000000000000000000000000000000000000'
    SETTINGS
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 2000000000 MIN 1 MAX 2000000000,
        max_bytes_before_external_group_by = 700000000,
        max_bytes_ratio_before_external_join = 0,
        min_free_disk_space_for_temporary_data = 1073741824 CONST,
        min_free_disk_bytes_to_perform_insert = 1073741824 CONST,
        allow_suspicious_low_cardinality_types = 1,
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

-- A refresh fills a new table, and exchanges it with the old table.
GRANT SELECT ON ${database}.* TO hookline_tables;
GRANT SELECT, INSERT, CREATE TABLE, DROP TABLE ON ${database}_own.* TO hookline_tables;

-- An erasure refreshes each table, or empties it.
GRANT SYSTEM VIEWS, TRUNCATE, SHOW ON ${database}_own.* TO hookline_writer;

GRANT SELECT, SHOW ON ${database}_own.* TO hookline_analyst;
GRANT SELECT, SHOW ON ${database}_own.* TO hookline_auditor;

-- The status shows a failed refresh.
GRANT SELECT ON system.view_refreshes TO hookline_auditor;

-- After a restart of the server, the sink looks for a block in the recent parts.
GRANT SELECT ON system.parts TO hookline_job;

-- Only replicated tables need it: the sink lets a replica catch up before it takes a block for missing.
GRANT SYSTEM SYNC REPLICA ON ${database}.* TO hookline_job;

-- The status checks that the server syncs its parts.
GRANT SELECT ON system.merge_tree_settings TO hookline_auditor;

-- A full backup checks the tables first.
GRANT CHECK ON ${database}.* TO hookline_writer;

-- Backups in a folder need this grant. A server confines file() to its user_files_path.
GRANT FILE ON *.* TO hookline_writer;

-- Backups in S3 need this grant.
GRANT S3 ON *.* TO hookline_writer;
