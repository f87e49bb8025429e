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

