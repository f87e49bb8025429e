package dev.hookline.testsupport.junit;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.kafka.KafkaBroker;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.redis.RedisServer;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts servers for a test class:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA, ServerType.REDIS);
 * }</pre>
 *
 * <p>All test classes of a JVM share the servers, so each class needs its own names for topics,
 * keys and databases. A test that kills or pauses a server must restart or resume it. Logs stay in
 * {@code test-servers-<pid>} of the JVM's temporary directory.
 */
public final class ServersExtension implements BeforeAllCallback {
  private final Set<ServerType> serverTypes;
  private volatile @Nullable SharedServers shared;

  private ServersExtension(Set<ServerType> serverTypes) {
    this.serverTypes = serverTypes;
  }

  public static ServersExtension with(ServerType first, ServerType... more) {
    return new ServersExtension(EnumSet.of(first, more));
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    requireIntegrationTest(context.getRequiredTestClass());
    shared = SharedServers.instance();
    serverTypes.forEach(shared::get);
  }

  public KafkaBroker kafka() {
    return get(ServerType.KAFKA, KafkaBroker.class);
  }

  public PostgresServer postgres() {
    return get(ServerType.POSTGRES, PostgresServer.class);
  }

  public RedisServer redis() {
    return get(ServerType.REDIS, RedisServer.class);
  }

  public EmbeddedClickHouse clickHouse() {
    return get(ServerType.CLICKHOUSE, EmbeddedClickHouse.class);
  }

  /**
   * Throws if the class is named like a unit test, which Surefire would run, because unit tests
   * must not start servers.
   */
  private static void requireIntegrationTest(Class<?> testClass) {
    String name = testClass.getNestHost().getSimpleName();
    if (name.matches("Test.*|.*Test(s|Case)?")) {
      throw new IllegalStateException(
          name + " starts a server, but Surefire runs it as a unit test; rename it to end in IT");
    }
  }

  private <T> T get(ServerType serverType, Class<T> type) {
    if (!serverTypes.contains(serverType)) {
      throw new IllegalStateException(
          "add ServerType." + serverType + " to ServersExtension.with(...)");
    }
    if (shared == null) {
      throw new IllegalStateException("register the extension in a static field");
    }
    return type.cast(shared.get(serverType));
  }
}
