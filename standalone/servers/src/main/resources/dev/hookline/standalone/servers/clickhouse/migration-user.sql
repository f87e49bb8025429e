-- The user who runs the migrations on the embedded engine. V102__users.sql defines the others.
CREATE USER IF NOT EXISTS hookline_migration
    IDENTIFIED WITH sha256_hash BY ${migration_password_sha256}
    SETTINGS
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;

GRANT SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, SHOW ON ${database}.* TO hookline_migration;
GRANT SELECT ON system.* TO hookline_migration;
GRANT SET DEFINER ON hookline_auditor TO hookline_migration;
GRANT SELECT, INSERT, CREATE, DROP, TRUNCATE, SHOW, SYSTEM VIEWS ON ${database}_own.* TO hookline_migration;
GRANT SET DEFINER ON hookline_tables TO hookline_migration;
GRANT CREATE DATABASE, SHOW ON ${database}_work.* TO hookline_migration;
GRANT SET DEFINER ON hookline_analyst TO hookline_migration;

-- Every engine that stays inside the server. "*" would include File and URL.
GRANT TABLE ENGINE ON MergeTree, TABLE ENGINE ON ReplacingMergeTree, TABLE ENGINE ON AggregatingMergeTree,
    TABLE ENGINE ON SummingMergeTree, TABLE ENGINE ON CoalescingMergeTree, TABLE ENGINE ON CollapsingMergeTree,
    TABLE ENGINE ON VersionedCollapsingMergeTree, TABLE ENGINE ON ReplicatedMergeTree,
    TABLE ENGINE ON ReplicatedReplacingMergeTree, TABLE ENGINE ON ReplicatedAggregatingMergeTree,
    TABLE ENGINE ON Join, TABLE ENGINE ON Set, TABLE ENGINE ON Memory, TABLE ENGINE ON Null, TABLE ENGINE ON Merge,
    TABLE ENGINE ON Buffer, TABLE ENGINE ON Log, TABLE ENGINE ON TinyLog, TABLE ENGINE ON StripeLog TO hookline_migration;


-- The writer has those of V133__work_database_for_users.sql already.
GRANT TABLE ENGINE ON Set, TABLE ENGINE ON Memory, TABLE ENGINE ON Null, TABLE ENGINE ON Merge, TABLE ENGINE ON Buffer,
    TABLE ENGINE ON Log, TABLE ENGINE ON TinyLog, TABLE ENGINE ON StripeLog TO hookline_writer;
