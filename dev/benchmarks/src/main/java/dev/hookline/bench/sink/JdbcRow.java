package dev.hookline.bench.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.RowWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Writes an event into the parameters of a prepared statement, so that the JDBC sink can reuse the
 * job's row mapper. It implements {@link RowWriter} through a dynamic proxy, which works because
 * all methods of that interface take a column name and a value.
 */
final class JdbcRow implements InvocationHandler {
  private final PreparedStatement statement;
  private int nextParameter = 1;

  private JdbcRow(PreparedStatement statement) {
    this.statement = statement;
  }

  /** Sets one parameter for each column of {@link EventRows#SCHEMA}, in its order. */
  static void fill(PreparedStatement statement, NormalizedEvent event) {
    Class<?>[] types = {RowWriter.class};
    Object writer =
        Proxy.newProxyInstance(JdbcRow.class.getClassLoader(), types, new JdbcRow(statement));
    EventRows.write(event, (RowWriter) writer);
  }

  @Override
  public Object invoke(Object writer, Method method, Object[] arguments) throws SQLException {
    Object value = arguments[1];
    if (method.getName().equals("timestampMillis")) {
      value = Instant.ofEpochMilli((Long) value);
    }
    if (value instanceof Instant time) {
      value = LocalDateTime.ofInstant(time, ZoneOffset.UTC);
    } else if (value instanceof byte[] utf8) {
      value = new String(utf8, UTF_8);
    }
    statement.setObject(nextParameter++, value);
    return writer;
  }
}
