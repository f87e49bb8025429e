package dev.hookline.testsupport.junit;

import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.Service;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.kafka.KafkaBroker;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.redis.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The parts that the tests of this JVM share. Each is started once. */
final class SharedServers {
  private static SharedServers ofThisJvm;

  private final DataDirectory folder =
      new DataDirectory(
          Path.of(
              System.getProperty("java.io.tmpdir"), "dev-stack-" + ProcessHandle.current().pid()));
  private final Map<ServerType, Service> running = new EnumMap<>(ServerType.class);

  /**
   * The instance of this JVM, closed at its end. JUnit's own store does not work here: with several
   * JVMs Maven starts a JUnit run for each class.
   */
  static synchronized SharedServers ofThisJvm() {
    if (ofThisJvm == null) {
      SharedServers parts = new SharedServers();
      Runtime.getRuntime().addShutdownHook(new Thread(parts::end, "dev-stack-end"));
      ofThisJvm = parts;
    }
    return ofThisJvm;
  }

  synchronized Service get(ServerType part) {
    return running.computeIfAbsent(part, this::start);
  }

  private Service start(ServerType part) {
    deleteData(part); // may exist from a killed JVM with the same pid
    return switch (part) {
      case KAFKA -> KafkaBroker.builder(dist().resolve("lib").resolve("kafka"), folder).start();
      case REDIS -> RedisServer.start(folder);
      case POSTGRES -> PostgresServer.start(folder, 0, System.err::println);
      case CLICKHOUSE ->
          EmbeddedClickHouse.startForTests(folder.data(part.label()), folder.log(part.label()));
      case FLINK ->
          throw new IllegalArgumentException(part + " is not shared between test classes");
    };
  }

  private static Path dist() {
    String dist = System.getProperty("hookline.dist");
    if (dist == null) {
      throw new StandaloneException(
          "the system property hookline.dist is not set: run the tests with Maven");
    }
    return Path.of(dist);
  }

  /** Stops the parts and deletes their data, but not their logs. */
  private synchronized void end() {
    CloseInReverse.all(running.values());
    running.keySet().forEach(this::deleteData);
    running.clear();
  }

  private void deleteData(ServerType part) {
    try {
      FileTree.delete(folder.data(part.label()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the data of " + part.label(), e);
    }
  }
}
