package dev.hookline.outbox;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection pool for the outbox's PostgreSQL database. Each statement runs in its own
 * transaction, and a failure throws an {@link OutboxException}. Thread-safe.
 */
public final class OutboxDatabase implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 8;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(30);

  /** PostgreSQL's SQLSTATE for a missing table. */
  static final String UNDEFINED_TABLE = "42P01";

  private static final String SESSION_SETTINGS =
      """
      SET statement_timeout = %s;
      -- A 202 and "sent" both rely on the commit being on disk.
      SET synchronous_commit = on;
      -- A queue grows from nothing to millions of rows faster than its statistics follow.
      -- These settings leave the planner only lookups by index.
      SET enable_seqscan = off;
      SET enable_bitmapscan = off;
      SET enable_hashjoin = off;
      SET enable_mergejoin = off;
      SET jit = off""";

  private final String address;
  private final OutboxSchema schema;
  private final HikariDataSource pool;
  private volatile boolean migrated;

  public interface RowReader<T> {
    /** Converts the current row of the result set. */
    T read(ResultSet row) throws SQLException, IOException;
  }

  /** Creates the pool. It connects on first use, and then creates or upgrades the tables. */
  public OutboxDatabase(OutboxConfig config) {
    this(config, OutboxSchema.ofThisRelease());
  }

  OutboxDatabase(OutboxConfig config, OutboxSchema schema) {
    this.schema = schema;
    URI url =
        config
            .url()
            .orElseThrow(
                () ->
                    new SettingException(
                        "outbox.url",
                        "is not set; start the stack with 'hookline up --with outbox', or set it in the settings file"));
    address = url.getAuthority();
    HikariConfig settings = new HikariConfig();
    settings.setPoolName("outbox");
    settings.setDriverClassName("org.postgresql.Driver");
    settings.setJdbcUrl("jdbc:" + url);
    settings.setUsername(config.user());
    config.password().map(Secret::reveal).ifPresent(settings::setPassword);
    settings.setMinimumIdle(0);
    settings.setMaximumPoolSize(MAX_CONNECTIONS);
    settings.setInitializationFailTimeout(-1);
    settings.setConnectionTimeout(CONNECT_TIMEOUT.toMillis());
    settings.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    settings.setConnectionInitSql(SESSION_SETTINGS.formatted(STATEMENT_TIMEOUT.toMillis()));
    settings.addDataSourceProperty(
        "socketTimeout", Long.toString(STATEMENT_TIMEOUT.toSeconds() + 5));
    // Omits the details of server errors, because they quote the row with its payload.
    settings.addDataSourceProperty("logServerErrorDetail", "false");
    pool = new HikariDataSource(settings);
  }

  private Connection connect() throws SQLException {
    if (!migrated) {
      try (Connection connection = pool.getConnection()) {
        schema.migrate(connection);
      }
      migrated = true;
    }
    return pool.getConnection();
  }

  public <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) {
    try (Connection connection = connect();
        PreparedStatement statement = prepare(connection, sql, parameters);
        ResultSet result = statement.executeQuery()) {
      List<T> rows = new ArrayList<>();
      while (result.next()) {
        rows.add(reader.read(result));
      }
      return rows;
    } catch (SQLException | IOException e) {
      throw failure(e);
    }
  }

  /** Runs a statement, and returns how many rows it has changed. */
  public int update(String sql, Object... parameters) {
    try (Connection connection = connect();
        PreparedStatement statement = prepare(connection, sql, parameters)) {
      return statement.executeUpdate();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Returns why this release cannot use the stored tables. Unlike a query, it never migrates. */
  public Optional<String> formatProblem() {
    try (Connection connection = pool.getConnection()) {
      return schema.problem(connection);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Fails unless PostgreSQL responds. */
  public void ping() {
    query("SELECT", row -> true);
  }

  /** Returns the time of PostgreSQL's clock. */
  public Instant now() {
    return query("SELECT now()", row -> row.getTimestamp(1).toInstant()).get(0);
  }

  /** Collects one field of all rows into an array, as a parameter for {@code unnest}. */
  static <T> String[] column(List<T> rows, Function<T, @Nullable Object> field) {
    return rows.stream()
        .map(row -> Objects.toString(field.apply(row), null))
        .toArray(String[]::new);
  }

  private static PreparedStatement prepare(Connection connection, String sql, Object[] parameters)
      throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    return statement;
  }

  private OutboxException failure(Exception e) {
    if (e instanceof SQLException sql && UNDEFINED_TABLE.equals(sql.getSQLState())) {
      migrated = false; // The database was replaced by an empty one.
    }
    Throwable reason = e.getCause() instanceof SQLException ? e.getCause() : e;
    return new OutboxException("PostgreSQL at " + address + ": " + reason.getMessage(), e);
  }

  @Override
  public void close() {
    pool.close();
  }
}
