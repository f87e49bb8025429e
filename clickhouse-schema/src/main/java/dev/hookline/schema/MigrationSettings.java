package dev.hookline.schema;

import dev.hookline.clients.clickhouse.ClickHouseConfig;
import dev.hookline.clients.clickhouse.SqlTemplate;
import java.net.URI;
import java.time.Duration;

/**
 * The server to migrate, and the users to create.
 *
 * @param endpoint the HTTP interface, such as {@code http://127.0.0.1:8123}
 * @param user needs grants to create databases, tables and, where supported, users
 * @param password the user's password
 * @param database the database to create: letters, digits and underscores
 * @param jobPassword for {@link #JOB}, if the server supports CREATE USER
 * @param writerPassword for {@link #WRITER}, if the server supports CREATE USER
 * @param auditorPassword for the auditor, if the server supports CREATE USER
 * @param analystPassword for {@link #ANALYST}, if the server supports CREATE USER
 * @param statementTimeout max time of one statement
 * @param cluster a cluster of one shard, on which the tables are replicated; empty for one server
 */
public record MigrationSettings(
    URI endpoint,
    String user,
    String password,
    String database,
    String jobPassword,
    String writerPassword,
    String auditorPassword,
    String analystPassword,
    Duration statementTimeout,
    String cluster) {

  public static final String DEFAULT_DATABASE = ClickHouseConfig.DEFAULT_DATABASE;

  /** The ClickHouse user that runs the migrations, unless another is named. */
  public static final String MIGRATION = "hookline_migration";

  /** The ClickHouse user of the job. */
  public static final String JOB = "hookline_job";

  /** The ClickHouse user of the worker and of the commands that write. */
  public static final String WRITER = ClickHouseConfig.WRITER;

  /** The read-only ClickHouse user. */
  public static final String ANALYST = ClickHouseConfig.ANALYST;

  /** Allows for backfills: filling a table takes about 1 s for 2 million rows. */
  public static final Duration DEFAULT_STATEMENT_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public MigrationSettings {
    SqlTemplate.validateIdentifier("database", database);

    if (!cluster.matches("[\\w.-]*")) {
      throw new IllegalArgumentException(
          "cluster: use letters, digits, '_', '.' and '-'; got '" + cluster + "'");
    }
  }

  /**
   * Creates settings for the default database. All users but the analyst get the password of {@code
   * user}, so it is for tests.
   */
  public static MigrationSettings of(
      URI endpoint, String user, String password, String analystPassword) {
    return new MigrationSettings(
        endpoint,
        user,
        password,
        DEFAULT_DATABASE,
        password,
        password,
        password,
        analystPassword,
        DEFAULT_STATEMENT_TIMEOUT,
        "");
  }

  /** Returns a copy for another database. */
  public MigrationSettings withDatabase(String name) {
    return new MigrationSettings(
        endpoint,
        user,
        password,
        name,
        jobPassword,
        writerPassword,
        auditorPassword,
        analystPassword,
        statementTimeout,
        cluster);
  }

  /** Omits the passwords. */
  @Override
  public String toString() {
    return "MigrationSettings[" + endpoint + ", user " + user + ", database " + database + "]";
  }
}
