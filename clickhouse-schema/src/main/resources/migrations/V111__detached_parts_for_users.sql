-- hookline: needs users
-- hookline: optional
-- The audit reports detached parts of the objects, the hourly tables and the rejects. It finds lost events without this grant.
GRANT SELECT ON system.detached_parts TO hookline_writer;
