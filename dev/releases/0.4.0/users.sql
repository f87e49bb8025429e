-- The statements about users that 0.4.0 runs on a server.
CREATE USER IF NOT EXISTS hookline_job
    IDENTIFIED WITH sha256_hash BY ${job_password_sha256}
    SETTINGS
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;
GRANT SELECT, INSERT ON ${database}.* TO hookline_job;
GRANT SELECT ON system.tables TO hookline_job;
GRANT SELECT ON system.columns TO hookline_job;
GRANT SELECT ON system.settings TO hookline_job;
GRANT SELECT ON system.merge_tree_settings TO hookline_job;
GRANT SELECT ON system.replicated_merge_tree_settings TO hookline_job;
CREATE USER IF NOT EXISTS hookline_writer
    IDENTIFIED WITH sha256_hash BY ${writer_password_sha256}
    SETTINGS
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;
GRANT SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, OPTIMIZE, SHOW, BACKUP
    ON ${database}.* TO hookline_writer;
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
GRANT CREATE TEMPORARY TABLE ON *.* TO hookline_writer;
CREATE USER IF NOT EXISTS hookline_auditor
    IDENTIFIED WITH sha256_hash BY ${auditor_password_sha256}
    SETTINGS
        readonly = 2,
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 4000000000 MIN 1 MAX 4000000000,
        max_bytes_before_external_group_by = 700000000,
        max_untracked_memory CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST,
        additional_table_filters CONST,
        parallel_replicas_custom_key CONST;
GRANT SELECT, SHOW ON ${database}.* TO hookline_auditor;
GRANT SELECT ON system.parts TO hookline_auditor;
GRANT SELECT ON system.mutations TO hookline_auditor;
CREATE USER IF NOT EXISTS hookline_analyst
    IDENTIFIED WITH sha256_hash BY ${analyst_password_sha256}
    SETTINGS
        readonly = 2,
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 4000000000 MIN 1 MAX 4000000000,
        max_bytes_before_external_group_by = 700000000,
        max_untracked_memory CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;
GRANT SELECT, SHOW ON ${database}.* TO hookline_analyst;
REVOKE SELECT ON ${database}.normalized_events FROM hookline_analyst;
REVOKE SELECT ON ${database}.rejected_events FROM hookline_analyst;
REVOKE SELECT ON ${database}.restore_* FROM hookline_analyst;
REVOKE SELECT ON ${database}.erase_* FROM hookline_analyst;
ALTER USER hookline_job MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_writer MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_auditor MODIFY SETTINGS use_query_condition_cache = 0 CONST;
ALTER USER hookline_analyst MODIFY SETTINGS use_query_condition_cache = 0 CONST;
GRANT SELECT ON system.parts TO hookline_job;
GRANT SELECT ON system.merge_tree_settings TO hookline_auditor;
CREATE USER IF NOT EXISTS hookline_tables
    IDENTIFIED WITH sha256_hash BY '0000000000000000000000000000000000000000000000000000000000000000'
    SETTINGS
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 2000000000 MIN 1 MAX 2000000000,
        max_bytes_before_external_group_by = 700000000,
        allow_suspicious_low_cardinality_types = 1,
        use_query_condition_cache = 0 CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;
GRANT SELECT ON ${database}.* TO hookline_tables;
GRANT SELECT, INSERT, CREATE TABLE, DROP TABLE ON ${database}_own.* TO hookline_tables;
GRANT SYSTEM VIEWS, TRUNCATE, SHOW ON ${database}_own.* TO hookline_writer;
GRANT SELECT, SHOW ON ${database}_own.* TO hookline_analyst;
GRANT SELECT, SHOW ON ${database}_own.* TO hookline_auditor;
GRANT SELECT ON system.view_refreshes TO hookline_auditor;
ALTER USER hookline_analyst MODIFY SETTINGS min_free_disk_space_for_temporary_data = 1073741824 CONST,
    max_bytes_ratio_before_external_join = 0;
ALTER USER hookline_auditor MODIFY SETTINGS min_free_disk_space_for_temporary_data = 1073741824 CONST,
    max_bytes_ratio_before_external_join = 0;
ALTER USER hookline_tables MODIFY SETTINGS min_free_disk_space_for_temporary_data = 1073741824 CONST,
    max_bytes_ratio_before_external_join = 0,
    min_free_disk_bytes_to_perform_insert = 1073741824 CONST;
GRANT CHECK ON ${database}.* TO hookline_writer;
GRANT FILE ON *.* TO hookline_writer;
GRANT S3 ON *.* TO hookline_writer;
