package dev.hookline.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The migrations of the outbox's schema. They are the resources {@code outbox/V001.sql}, {@code
 * V002.sql} and so on, without gaps.
 *
 * @param scripts the SQL of each version, from version 1
 */
record OutboxSchema(List<String> scripts) {

  private static final String LOCK_AND_CREATE_LOG =
      """
      SELECT pg_advisory_xact_lock(hashtext('hookline outbox'));
      DO $$ BEGIN
      -- IF NOT EXISTS would need the right to create tables at every start.
      IF to_regclass('outbox_migrations') IS NULL THEN
          CREATE TABLE outbox_migrations (
              version integer PRIMARY KEY, checksum text NOT NULL,
              applied_at timestamptz NOT NULL DEFAULT now());
      END IF;
      END $$""";

  /**
   * An outbox from before 0.1.0 has no migration log, and the objects of V001 under other names.
   */
  private static final String RENAME_TO_V001 =
      """
      ALTER TABLE outbox RENAME COLUMN target TO destination;
      ALTER TABLE outbox_disabled_targets RENAME COLUMN target TO destination;
      ALTER TABLE outbox_disabled_targets RENAME TO outbox_disabled_destinations;
      ALTER FUNCTION outbox_noted RENAME TO outbox_add_history""";

  /** Reads the migration scripts from the class path. */
  static OutboxSchema ofThisRelease() {
    List<String> scripts = new ArrayList<>();
    while (true) {
      try (InputStream sql = OutboxSchema.class.getResourceAsStream("/" + path(scripts.size()))) {
        if (sql == null) {
          return new OutboxSchema(List.copyOf(scripts));
        }
        // A checkout may change line endings; the checksum must stay the same.
        scripts.add(new String(sql.readAllBytes(), UTF_8).replace("\r\n", "\n"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Applies the missing migrations in one transaction, under an advisory lock for which other
   * processes wait.
   *
   * @param connection in auto-commit mode; close it after a failure, which rolls back
   * @throws SQLException if a script fails, an applied one was changed, or a newer release has
   *     migrated the database
   */
  void migrate(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement();
        PreparedStatement record =
            connection.prepareStatement("INSERT INTO outbox_migrations VALUES (?, ?)")) {
      statement.execute(LOCK_AND_CREATE_LOG);
      for (int index = validateApplied(statement); index < scripts.size(); index++) {
        statement.execute(index == 0 && hasOutbox(statement) ? RENAME_TO_V001 : scripts.get(index));
        record.setInt(1, index + 1);
        record.setString(2, checksum(index));
        record.executeUpdate();
      }
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  /** Returns why {@link #migrate} would refuse the database, and changes nothing. */
  Optional<String> problem(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      validateApplied(statement);
      return Optional.empty();
    } catch (SQLException e) {
      if (e.getSQLState() == null) {
        return Optional.of(e.getMessage()); // ours, because each error of the driver has a state
      }
      if (e.getSQLState().equals(OutboxDatabase.UNDEFINED_TABLE)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static boolean hasOutbox(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT WHERE to_regclass('outbox') IS NOT NULL")) {
      return row.next();
    }
  }

  /** Checks the applied migrations against this release, and returns the database's version. */
  private int validateApplied(Statement statement) throws SQLException {
    int version = 0;
    try (ResultSet row =
        statement.executeQuery(
            "SELECT version, checksum FROM outbox_migrations ORDER BY version DESC")) {
      while (row.next()) {
        version = Math.max(version, row.getInt(1));
        if (version > scripts.size()) {
          throw new SQLException(
              "the outbox has schema version %d, but this release has only %d. Use the newer release that migrated it"
                  .formatted(version, scripts.size()));
        }
        int index = row.getInt(1) - 1;
        if (!checksum(index).equals(row.getString(2))) {
          throw new SQLException(
              path(index)
                  + " was changed after it had been applied. Restore the file, and put the change into "
                  + path(scripts.size()));
        }
      }
    }
    return version;
  }

  private String checksum(int index) {
    return MessageIds.of(scripts.get(index)).toString();
  }

  private static String path(int index) {
    return String.format(Locale.ROOT, "outbox/V%03d.sql", index + 1);
  }
}
