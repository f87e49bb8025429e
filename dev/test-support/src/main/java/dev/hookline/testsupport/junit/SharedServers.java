package dev.hookline.testsupport.junit;

import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.kafka.KafkaBroker;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.redis.RedisServer;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The servers that the tests of this JVM share. Each is started once. */
final class SharedServers {
  private static @Nullable SharedServers instance;

  private final DataDirectory directory =
      new DataDirectory(
          Path.of(
              System.getProperty("java.io.tmpdir"),
              "test-servers-" + ProcessHandle.current().pid()));
  private final Map<ServerType, ManagedService> running = new EnumMap<>(ServerType.class);

  /** Returns the single instance of this JVM, whose servers are stopped when the JVM exits. */
  static synchronized SharedServers instance() {
    if (instance == null) {
      SharedServers servers = new SharedServers();
      Runtime.getRuntime().addShutdownHook(new Thread(servers::end, "stop-test-servers"));
      instance = servers;
    }
    return instance;
  }

  synchronized ManagedService get(ServerType type) {
    return running.computeIfAbsent(type, this::start);
  }

  private ManagedService start(ServerType type) {
    deleteData(type); // may exist from a killed JVM with the same pid
    return switch (type) {
      case KAFKA -> KafkaBroker.builder(Checkout.lib("kafka"), directory).start();
      case REDIS -> RedisServer.start(directory);
      case POSTGRES -> PostgresServer.start(directory, 0, "", System.err::println);
      case CLICKHOUSE ->
          EmbeddedClickHouse.startForTests(
              directory.data(type.label()), directory.log(type.label()));
      case FLINK ->
          throw new IllegalArgumentException(type + " is not shared between test classes");
    };
  }

  /** Stops the servers and deletes their data, but not their logs. */
  private synchronized void end() {
    // Kill ClickHouse and Kafka, because a clean stop takes up to 5 s and only saves data that is
    // deleted next.
    Stream.of(ServerType.CLICKHOUSE, ServerType.KAFKA)
        .filter(running::containsKey)
        .forEach(type -> running.get(type).kill());
    CloseInReverse.all(running.values());
    running.keySet().forEach(this::deleteData);
    running.clear();
  }

  private void deleteData(ServerType type) {
    try {
      FileTree.delete(directory.data(type.label()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the data of " + type.label(), e);
    }
  }
}
