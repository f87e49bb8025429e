-- hookline: needs users
-- The line above marks a migration that is skipped on a server without users of its own, such as the
-- embedded engine. It is not recorded then, and runs as soon as the server has users. Passwords are sent
-- as hashes, so no message or log of the server can contain one.

CREATE USER IF NOT EXISTS hookline_writer
    IDENTIFIED WITH sha256_hash BY ${writer_password_sha256};

GRANT SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, OPTIMIZE, SHOW
    ON ${database}.* TO hookline_writer;

-- For SYSTEM REFRESH VIEW and SYSTEM WAIT VIEW, which bring the facts up to date at once.
GRANT SYSTEM VIEWS ON ${database}.* TO hookline_writer;

-- The sink checks its target tables, their parts and its own settings before it writes.
GRANT SELECT ON system.* TO hookline_writer;

-- Analysts only read. readonly = 2 lets a client such as the console or Grafana set limits for its queries.
CREATE USER IF NOT EXISTS hookline_analyst
    IDENTIFIED WITH sha256_hash BY ${analyst_password_sha256}
    SETTINGS readonly = 2;

GRANT SELECT, SHOW ON ${database}.* TO hookline_analyst;

-- The console reports views that are no longer refreshed.
GRANT SELECT ON system.view_refreshes TO hookline_analyst;
