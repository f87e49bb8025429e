package dev.hookline.devstack.junit;

import dev.hookline.devstack.Part;
import dev.hookline.devstack.clickhouse.EmbeddedClickHouse;
import dev.hookline.devstack.kafka.KafkaBroker;
import dev.hookline.devstack.postgres.PostgresServer;
import dev.hookline.devstack.redis.RedisServer;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts parts for a test class:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final DevStackExtension STACK = DevStackExtension.with(Part.KAFKA, Part.REDIS);
 * }</pre>
 *
 * <p>All test classes of a JVM share the parts, so each class needs its own names for topics, keys
 * and databases. A test that kills or pauses a part must restart it. Logs stay in {@code
 * target/dev-stack-<pid>}.
 */
public final class DevStackExtension implements BeforeAllCallback {
  private final Set<Part> parts;
  private volatile SharedParts shared;

  private DevStackExtension(Set<Part> parts) {
    this.parts = parts;
  }

  /** An extension that starts these parts. */
  public static DevStackExtension with(Part first, Part... more) {
    return new DevStackExtension(EnumSet.of(first, more));
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    shared = SharedParts.ofThisJvm();
    parts.forEach(shared::get);
  }

  /** The broker. */
  public KafkaBroker kafka() {
    return get(Part.KAFKA, KafkaBroker.class);
  }

  /** The PostgreSQL server. */
  public PostgresServer postgres() {
    return get(Part.POSTGRES, PostgresServer.class);
  }

  /** The Redis server. */
  public RedisServer redis() {
    return get(Part.REDIS, RedisServer.class);
  }

  /** The ClickHouse engine. */
  public EmbeddedClickHouse clickHouse() {
    return get(Part.CLICKHOUSE, EmbeddedClickHouse.class);
  }

  private <T> T get(Part part, Class<T> type) {
    if (!parts.contains(part)) {
      throw new IllegalStateException("add Part." + part + " to DevStackExtension.with(...)");
    }
    if (shared == null) {
      throw new IllegalStateException("register the extension in a static field");
    }
    return type.cast(shared.get(part));
  }
}
