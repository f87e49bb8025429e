-- hookline: needs users
-- hookline: optional
-- The builder, who creates views and tables in the work database: docs/read/build.md.

-- With table_engines_require_grant, the builder cannot use an engine such as Memory, which no limit of a query bounds.
-- That setting applies to the whole server, so the other users need their engines too.
GRANT TABLE ENGINE ON MergeTree, TABLE ENGINE ON ReplacingMergeTree, TABLE ENGINE ON AggregatingMergeTree,
    TABLE ENGINE ON SummingMergeTree, TABLE ENGINE ON CoalescingMergeTree, TABLE ENGINE ON CollapsingMergeTree,
    TABLE ENGINE ON VersionedCollapsingMergeTree, TABLE ENGINE ON ReplicatedMergeTree,
    TABLE ENGINE ON ReplicatedReplacingMergeTree, TABLE ENGINE ON ReplicatedAggregatingMergeTree,
    TABLE ENGINE ON ReplicatedSummingMergeTree, TABLE ENGINE ON Join TO hookline_writer;
GRANT TABLE ENGINE ON MergeTree TO hookline_tables;

-- No known password has this hash, so nobody can log in until WorkDatabase sets the installation's password.
-- V102__users.sql explains most settings. The others:
-- * An insert fails before less than 2 GiB is free, which leaves room for the derived tables and the events.
-- * A refreshable view cannot have the security INVOKER, so this default refuses it. Its refreshes would use the
--   threads that schedule the merges of all tables.
-- * A mutation runs without its user, so the validation is the only check of the grants for its subqueries.
CREATE USER IF NOT EXISTS hookline_builder
    IDENTIFIED WITH sha256_hash BY ${builder_password_sha256}
    SETTINGS
        max_execution_time = 600 MIN 1 MAX 600,
        max_memory_usage = 2000000000 MIN 1 MAX 2000000000,
        max_memory_usage_for_user = 2000000000 CONST,
        max_concurrent_queries_for_user = 4 CONST,
        max_threads = 1 MIN 1 MAX 2,
        max_insert_threads = 1 CONST,
        async_insert = 0 CONST,
        max_partitions_per_insert_block = 100 MIN 1 MAX 100,
        max_bytes_before_external_group_by = 700000000,
        max_bytes_ratio_before_external_join = 0,
        min_free_disk_space_for_temporary_data = 2147483648 CONST,
        min_free_disk_bytes_to_perform_insert = 2147483648 CONST,
        default_materialized_view_sql_security = 'INVOKER' CONST,
        validate_mutation_query = 1 CONST,
        allow_suspicious_low_cardinality_types = 1,
        max_untracked_memory CONST,
        use_query_condition_cache = 0 CONST,
        use_statistics_for_part_pruning = 0 CONST,
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;

-- It reads only views, because whoever may read a table may put a materialized view on it, and one that throws
-- stops every insert. A materialized view on a view never runs.
GRANT SELECT ON ${database}.v_* TO hookline_builder;
GRANT SELECT ON ${database}_own.* TO hookline_builder;

-- ALTER UPDATE, FREEZE and OPTIMIZE are left out, because they ignore the floor of free disk.
GRANT SELECT, INSERT, CREATE DATABASE, CREATE TABLE, CREATE VIEW, DROP TABLE, DROP VIEW, TRUNCATE, SHOW,
    ALTER DELETE, ALTER COLUMN, ALTER MODIFY COMMENT, ALTER ADD INDEX, ALTER ADD PROJECTION
    ON ${database}_work.* TO hookline_builder;
-- A refreshable view with a DEFINER and without APPEND needs INSERT on the whole database, so one exception refuses it.
-- Each refresh would create a table, which on a full disk can keep the embedded engine from starting.
REVOKE INSERT ON ${database}_work.no_refreshable_views FROM hookline_builder;
GRANT TABLE ENGINE ON MergeTree, TABLE ENGINE ON ReplacingMergeTree, TABLE ENGINE ON AggregatingMergeTree,
    TABLE ENGINE ON SummingMergeTree TO hookline_builder;
GRANT SELECT ON system.columns, SELECT ON system.databases, SELECT ON system.settings, SELECT ON system.tables
    TO hookline_builder;

-- The auditor gets nothing here, because a view runs with the rights of its reader.
GRANT SELECT, SHOW ON ${database}_work.* TO hookline_analyst;

-- For backups, restores and erasures, and to stop a refreshable view with APPEND, which no grant refuses.
GRANT SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, OPTIMIZE, SHOW, BACKUP, SYSTEM VIEWS
    ON ${database}_work.* TO hookline_writer;
