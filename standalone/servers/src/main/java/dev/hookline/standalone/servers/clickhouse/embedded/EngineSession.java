package dev.hookline.standalone.servers.clickhouse.embedded;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A connection to the engine, for one request and one thread. It cannot be used again after a
 * failed statement: parts of that result would appear in the next one.
 */
final class EngineSession implements AutoCloseable {
  private static final Pattern SETTING_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.]*");
  private static final int ANALYSIS_BYTES = 16;

  private final Pointer holder;
  private final Pointer connection;

  EngineSession(Pointer holder, Pointer connection) {
    this.holder = holder;
    this.connection = connection;
  }

  /** The number of statements in a text, 0 if it has a syntax error, and whether they only read. */
  record Analysis(int statements, boolean readsOnly) {}

  Analysis analyse(byte[] statement) {
    try (Memory analysis = new Memory(ANALYSIS_BYTES)) {
      analysis.clear();
      analysis.setInt(0, ANALYSIS_BYTES);
      int state =
          Chdb.chdb_classify_query_n(connection, statement, statement.length, null, 0, analysis);
      if (state != 0) {
        throw new IllegalStateException("chdb_classify_query_n returned " + state);
      }
      int statements = analysis.getInt(4);
      return new Analysis(statements, statements == 1 && analysis.getInt(12) == 0);
    }
  }

  void use(String database) throws EngineException {
    run("USE `" + database.replace("\\", "\\\\").replace("`", "\\`") + "`");
  }

  /**
   * Changes settings of this connection. A setting such as {@code param_x} is the value of {@code
   * {x:Type}} in its TabSeparated form. Set {@code readonly} last: it refuses further changes.
   */
  void set(Map<String, String> settings) throws EngineException {
    if (settings.isEmpty()) {
      return;
    }
    for (String name : settings.keySet()) {
      if (!SETTING_NAME.matcher(name).matches()) {
        throw new EngineException(
            EngineException.UNKNOWN_SETTING, "UNKNOWN_SETTING", "Unknown setting " + name);
      }
    }
    run(
        settings.entrySet().stream()
            .map(setting -> setting.getKey() + " = " + quoted(setting.getValue()))
            .collect(Collectors.joining(", ", "SET ", "")));
  }

  /** Runs a statement whose result, if any, is small. */
  EngineResult run(String statement) throws EngineException {
    return run(statement.getBytes(StandardCharsets.UTF_8));
  }

  EngineResult run(byte[] statement) throws EngineException {
    byte[] format = "TabSeparated".getBytes(StandardCharsets.UTF_8);
    return EngineResult.take(
        Chdb.chdb_query_n(connection, statement, statement.length, format, format.length));
  }

  /** Opens an INSERT whose rows follow in pieces; the statement has no FORMAT clause. */
  InsertStream insert(byte[] statement, String format) throws EngineException {
    byte[] formatBytes = format.getBytes(StandardCharsets.UTF_8);
    return InsertStream.of(
        Chdb.chdb_stream_insert_n(
            connection, statement, statement.length, formatBytes, formatBytes.length));
  }

  @Override
  public void close() {
    Chdb.chdb_close_conn(holder);
  }

  static String quoted(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
