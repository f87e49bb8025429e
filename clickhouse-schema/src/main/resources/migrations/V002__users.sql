-- hookline: needs users
-- The only definition of users, grants and limits. A server runs it as a migration. The embedded engine
-- cannot run CREATE USER: the line above skips the migration there, and UsersXml converts it to users.xml.
-- Passwords are sent as hashes, so no error message or server log can contain one.

-- The CONST settings name a file or a URL that a format would open.
CREATE USER IF NOT EXISTS hookline_writer
    IDENTIFIED WITH sha256_hash BY ${writer_password_sha256}
    SETTINGS
        format_schema CONST,
        output_format_schema CONST,
        format_template_row CONST,
        format_template_resultset CONST,
        format_avro_schema_registry_url CONST,
        input_format_record_errors_file_path CONST;

GRANT SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, OPTIMIZE, SHOW
    ON ${database}.* TO hookline_writer;

-- The sink checks its target tables, their parts and its own settings before it writes. The worker finds new inserts.
GRANT SELECT ON system.* TO hookline_writer;

-- Analysts only read. With readonly = 2 a client such as the console or Grafana can lower the limits.
-- A limit of 0 means "unlimited", hence MIN 1.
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

-- The audit finds the scopes of the facts by them. They show only tables that the user may see.
GRANT SELECT ON system.parts TO hookline_analyst;
GRANT SELECT ON system.mutations TO hookline_analyst;
