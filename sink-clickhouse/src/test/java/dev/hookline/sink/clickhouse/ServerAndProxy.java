package dev.hookline.sink.clickhouse;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.TwoShards;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class the real engine, a proxy in front of it, and a new database for each test:
 *
 * <pre>{@code
 * @RegisterExtension static final ServerAndProxy SERVER = new ServerAndProxy();
 *
 * private final ExactTable table = SERVER.newTable();
 * }</pre>
 *
 * <p>After each test the proxy passes all requests again.
 */
final class ServerAndProxy implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
  private final ServersExtension stack = ServersExtension.with(ServerType.CLICKHOUSE);
  private final AtomicInteger tables = new AtomicInteger();
  private List<TestServer> servers;
  private FaultyProxy proxy;
  private TwoShards shards;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    Class<?> variant = context.getRequiredTestClass().getEnclosingClass();
    shards = variant == ShardsWithFilesIT.class ? new TwoShards() : null;
    if (shards == null) {
      stack.beforeAll(context);
    } else {
      shards.beforeAll(context);
    }
    createDatabase();
    proxy = FaultyProxy.to(engine().port());
  }

  private void createDatabase() {
    TestServer first = new TestServer(engine());
    servers =
        shards == null
            ? List.of(first)
            : List.of(first, new TestServer(shards.engine(1), first.database()));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    proxy.pass();
    servers.forEach(TestServer::close);
    createDatabase();
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    proxy.close();
    servers.forEach(TestServer::close);
    if (shards != null) {
      shards.afterAll(context);
    }
  }

  /**
   * Returns the server, or the first shard. A test that kills or pauses it must restart or resume
   * it.
   */
  EmbeddedClickHouse engine() {
    return shards == null ? stack.clickHouse() : shards.engine(0);
  }

  FaultyProxy proxy() {
    return proxy;
  }

  ExactTable newTable() {
    return newTable(10_000);
  }

  /**
   * Creates a table.
   *
   * @param window its deduplication window
   */
  ExactTable newTable(int window) {
    ExactTable table = ExactTable.create(servers, newName(), window, /* plain= */ shards != null);
    return shards == null ? table : table.withBlockFiles(shards.directory().resolve("blocks"));
  }

  private String newName() {
    return "t" + tables.incrementAndGet();
  }
}
