package dev.hookline.standalone.servers.clickhouse.embedded;

import com.sun.jna.Pointer;
import com.sun.jna.StringArray;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The engine on a data folder. It stops with its last connection, so one stays open until this
 * object is closed. A second process on the same folder gets error 76.
 */
final class Engine implements AutoCloseable {
  private final Path data;
  private final EngineSession root;
  private final String version;
  private final String timezone;

  private Engine(Path data) throws EngineException {
    this.data = data;
    this.root = connect();
    this.version = root.run("SELECT version()").text().strip();
    this.timezone = root.run("SELECT timezone()").text().strip();
  }

  /** Loads the library and opens the data folder, which is created if missing. */
  static Engine open(Path library, Path data) throws EngineException, IOException {
    RefreshRepair.run(data);
    Chdb.load(library);
    return new Engine(data);
  }

  /** Opens a connection, in about 0.4 ms. A connection can run only one query at a time. */
  EngineSession connect() throws EngineException {
    String[] arguments = {"clickhouse", "--path=" + data};
    Pointer holder = Chdb.chdb_connect(arguments.length, new StringArray(arguments, "UTF-8"));
    Pointer connection = holder == null ? null : holder.getPointer(0);
    if (connection == null) {
      throw EngineException.of(
          "Code: 76. DB::Exception: Cannot open "
              + data
              + ": is another process using it? (CANNOT_OPEN_FILE)");
    }
    return new EngineSession(holder, connection);
  }

  String version() {
    return version;
  }

  String timezone() {
    return timezone;
  }

  @Override
  public void close() {
    root.close();
    Chdb.chdb_shutdown(); // may return 1 after a clean shutdown
  }
}
