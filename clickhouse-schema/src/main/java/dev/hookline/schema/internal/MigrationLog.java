package dev.hookline.schema.internal;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.LogEntry;
import dev.hookline.schema.Migration;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The table in which a schema records its applied files and their checksums. */
public final class MigrationLog {

  private final MigrationClient client;
  private final Schema schema;
  private final String database;

  /** What a dry run has added. */
  private final List<LogEntry> planned = new ArrayList<>();

  /** Creates a log that has not contacted the server yet. */
  public MigrationLog(MigrationClient client, Schema schema, String database) {
    this.client = client;
    this.schema = schema;
    this.database = database;
  }

  /**
   * Returns the versions that the log has; empty if the table does not exist yet, or if it is that
   * of a {@link Prerelease}.
   *
   * @throws MigrationException if the database is unknown or too new, or does not match the files
   */
  public List<Integer> validVersions() {
    // The first migration is recorded before the events' table is created. Another process may be
    // migrating, so the log is read second.
    boolean hasEvents = engine(client, "normalized_events").isPresent();
    List<LogEntry> entries = Stream.concat(read().stream(), planned.stream()).toList();
    List<Integer> versions = entries.stream().map(LogEntry::version).toList();
    if (!schema.name().equals(Schema.PIPELINE)) {
      validate(entries);
    } else if (Prerelease.wrote(entries)) {
      return List.of();
    } else if (History.precedesBaseline(versions)
        ? !History.wrote(entries)
        : hasEvents && versions.isEmpty()) {
      throw new MigrationException(
          ("the database %s has an unknown format: no release of Hookline has the migrations in its"
                  + " %s table. Nothing was changed. Start the build that created it, or choose another database")
              .formatted(database, schema.log()));
    } else {
      validate(entries.stream().filter(entry -> entry.version() >= Schema.BASELINE).toList());
    }
    return versions;
  }

  /** Returns whether the log is that of a {@link Prerelease}. */
  public boolean isOfPrerelease() {
    return Prerelease.wrote(read());
  }

  /** Records a migration after its last statement. */
  public void add(Migration migration) {
    if (client.isDryRun()) {
      planned.add(new LogEntry(migration.version(), migration.name(), migration.checksum()));
      return;
    }
    Sql insert =
        Sql.of(
                """
                INSERT INTO {database:Identifier}.${log}
                VALUES ({version:UInt32}, {name:String}, {checksum:String}, now64(3))""")
            .with("log", schema.log())
            .bind("version", migration.version())
            .bind("name", migration.name())
            .bind("checksum", migration.checksum());
    client.query(insert, Object.class, "recording " + migration.fileName());
  }

  /** Returns the engine of a log; empty if the table does not exist yet. */
  static Optional<String> engine(MigrationClient client, String log) {
    Sql engine =
        Sql.of(
            "SELECT engine FROM system.tables WHERE database = {database:String} AND name = {log:String}");
    return client.query(engine.bind("log", log), String.class, "looking for " + log).stream()
        .findFirst();
  }

  private List<LogEntry> read() {
    if (engine(client, schema.log()).isEmpty()) {
      return List.of();
    }
    Sql entries =
        Sql.of(
            "SELECT version, name, checksum FROM {database:Identifier}.${log} FINAL ORDER BY version");
    return client.query(
        entries.with("log", schema.log()), LogEntry.class, "reading " + schema.log());
  }

  private void validate(List<LogEntry> recorded) {
    Map<Integer, Migration> files = new TreeMap<>();
    schema.migrations().forEach(migration -> files.put(migration.version(), migration));
    int newest = 0;
    for (LogEntry entry : recorded) {
      newest = Math.max(newest, entry.version());
      Migration file = files.get(entry.version());
      if (file == null) {
        throw new MigrationException(
            String.format(
                "the database %s was migrated by a newer release: it has migration %d (%s), which"
                    + " this release lacks. Nothing was changed. Start the newer release, or see"
                    + " 'Go back' in docs/operate/upgrade.md",
                database, entry.version(), entry.name()));
      }
      if (!entry.checksum().equals(file.checksum())) {
        throw new MigrationException(
            String.format(
                "%s was changed after it had been applied to %s as %s: the checksum was %s and is now"
                    + " %s. Restore the file, and put the change into a new migration",
                file.fileName(), database, entry.name(), entry.checksum(), file.checksum()));
      }
    }
    recorded.forEach(entry -> files.remove(entry.version()));
    for (Migration missing : files.values()) {
      // a migration that needs users may have been skipped by an earlier run
      if (missing.version() < newest && !missing.needsUsers()) {
        throw new MigrationException(
            String.format(
                "%s was never applied to %s, which is already at version %d. Give the file a higher"
                    + " number than that",
                missing.fileName(), database, newest));
      }
    }
  }
}
