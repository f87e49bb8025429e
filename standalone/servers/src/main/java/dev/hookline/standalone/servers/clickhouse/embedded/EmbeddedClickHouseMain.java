package dev.hookline.standalone.servers.clickhouse.embedded;

import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.clickhouse.ChdbLibrary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;

/** The main class of the process. */
public final class EmbeddedClickHouseMain {
  private EmbeddedClickHouseMain() {}

  /** Runs until it is terminated. If it cannot start, it prints one line and exits with 1. */
  public static void main(String[] arguments) {
    try {
      ServerOptions options = ServerOptions.of(arguments, System.getenv());
      Path library = options.library() == null ? ChdbLibrary.fetch() : options.library();
      EmbeddedServer server = EmbeddedServer.start(options, library);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server), "stop"));
      log(
          "ClickHouse "
              + server.version()
              + " listens on http://"
              + options.host()
              + ":"
              + server.port()
              + ", data in "
              + options.folder());
    } catch (IllegalArgumentException | IOException | EngineException | StandaloneException e) {
      log("clickhouse: " + e.getMessage());
      Runtime.getRuntime().halt(1);
    }
  }

  private static void stop(EmbeddedServer server) {
    log("Stopping");
    server.close();
    log("Stopped");
  }

  static void log(String line) {
    System.err.println(Instant.now() + " " + line);
  }

  static void log(String line, Throwable cause) {
    StringWriter trace = new StringWriter();
    cause.printStackTrace(new PrintWriter(trace));
    log(line + "\n" + trace);
  }
}
