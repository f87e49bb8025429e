package dev.hookline.schema.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.schema.Migration;
import dev.hookline.schema.MigrationException;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes {@code schema_migrations}, the table of applied files and their checksums. */
public final class MigrationLog {

  /** An applied migration with the name and checksum that it had then. */
  public record Entry(int version, String name, String checksum) {}

  private final MigrationClient client;
  private final SqlTemplate template;
  private final Clock clock;

  /**
   * Creates the log of a database.
   *
   * @param template has a value for {@code ${database}}
   * @param clock sets applied_at
   */
  public MigrationLog(MigrationClient client, SqlTemplate template, Clock clock) {
    this.client = client;
    this.template = template;
    this.clock = clock;
  }

  /**
   * Returns the applied migrations by version; none if the table does not exist yet.
   *
   * @throws MigrationException if a version was recorded with different files
   */
  public Map<Integer, Entry> read() {
    Map<Integer, Entry> entries = new TreeMap<>();
    if (!exists()) {
      return entries;
    }
    String sql =
        "SELECT version, name, checksum FROM ${database}.schema_migrations FINAL ORDER BY applied_at";
    for (JsonNode row : client.run(template.fill(sql), "reading schema_migrations")) {
      Entry entry = new Entry(row.get(0).asInt(), row.get(1).asText(), row.get(2).asText());
      Entry other = entries.putIfAbsent(entry.version(), entry);
      if (other != null) {
        throw new MigrationException(
            String.format(
                "schema_migrations has version %d twice, with different files: %s (checksum %s) and"
                    + " %s (checksum %s). Two releases migrated this database. Find out which one"
                    + " is right, and delete the record of the other",
                entry.version(), other.name(), other.checksum(), entry.name(), entry.checksum()));
      }
    }
    return entries;
  }

  private boolean exists() {
    String sql =
        "SELECT count() AS n FROM system.tables"
            + " WHERE database = '${database}' AND name = 'schema_migrations'";
    return client.run(template.fill(sql), "looking for schema_migrations").get(0).get(0).asLong()
        > 0;
  }

  /** Records a migration after its last statement. */
  public void add(Migration migration) {
    String sql =
        template
            .text("name", migration.name())
            .text("checksum", migration.checksum())
            .sql("version", Integer.toString(migration.version()))
            .sql("now_ms", Long.toString(clock.millis()))
            .fill(
                "INSERT INTO ${database}.schema_migrations SETTINGS async_insert = 0"
                    + " VALUES (${version}, ${name}, ${checksum},"
                    + " fromUnixTimestamp64Milli(${now_ms}, 'UTC'))");
    client.run(sql, "recording " + migration.fileName());
  }
}
