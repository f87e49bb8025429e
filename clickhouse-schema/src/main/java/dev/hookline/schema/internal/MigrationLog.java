package dev.hookline.schema.internal;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.Migration;
import java.util.List;
import java.util.Optional;

/** Reads and writes {@code schema_migrations}, the table of applied files and their checksums. */
public record MigrationLog(MigrationClient client) {

  /** An applied migration, with the name and checksum that it had when it was applied. */
  public record Entry(int version, String name, String checksum) {}

  /** Returns the applied migrations. The list is empty if the table does not exist yet. */
  public List<Entry> read() {
    if (engine().isEmpty()) {
      return List.of();
    }
    Sql entries =
        Sql.of(
            "SELECT version, name, checksum FROM {database:Identifier}.schema_migrations FINAL ORDER BY version");
    return client.query(entries, Entry.class, "reading schema_migrations");
  }

  /** Records a migration after its last statement. */
  public void add(Migration migration) {
    Sql insert =
        Sql.of(
                """
                INSERT INTO {database:Identifier}.schema_migrations SETTINGS async_insert = 0
                VALUES ({version:UInt32}, {name:String}, {checksum:String}, now64(3))""")
            .bind("version", migration.version())
            .bind("name", migration.name())
            .bind("checksum", migration.checksum());
    client.query(insert, Object.class, "recording " + migration.fileName());
  }

  /** Returns the table's engine; empty if the table does not exist yet. */
  Optional<String> engine() {
    Sql engine =
        Sql.of(
            "SELECT engine FROM system.tables WHERE database = {database:String} AND name = 'schema_migrations'");
    return client.query(engine, String.class, "looking for schema_migrations").stream().findFirst();
  }
}
