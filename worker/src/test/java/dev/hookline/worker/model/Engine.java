package dev.hookline.worker.model;

import static org.awaitility.Awaitility.await;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** ClickHouse as {@code hookline up} starts it, with the grants of its users. */
final class Engine implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final String BACKGROUND_WORK =
      """
      SELECT view FROM system.view_refreshes WHERE status NOT IN ('Scheduled', 'Disabled')
      UNION ALL SELECT table FROM system.mutations WHERE database = 'hookline' AND NOT is_done""";

  private static final String RESET =
      """
      SELECT if(match(name, '^(typed|erase|restore)_') AS is_added, 'DROP', 'TRUNCATE') || ' TABLE ' || name || ' SYNC'
      FROM system.tables WHERE database = 'hookline'
        AND (is_added OR (total_rows > 0 AND engine LIKE '%MergeTree' AND name != 'schema_migrations'))""";

  private final EmbeddedClickHouse server;
  private final ClickHouseProxy proxy;

  Engine(Path home) throws IOException {
    DataDirectory stack = new DataDirectory(home);
    server = EmbeddedClickHouse.start(stack, 0, stack.backups().toString(), /* sync= */ false);
    proxy = new ClickHouseProxy(server.httpUrl());
  }

  void migrate() {
    String password = server.passwordOf(Password.MIGRATION);
    new Migrator(
            MigrationSettings.of(
                URI.create(server.httpUrl()), MigrationSettings.MIGRATION, password, ""))
        .migrate();
  }

  /** Removes all data, which is much faster than a new server. */
  void reset() {
    ClickHouseClient admin = as(Password.MIGRATION);
    admin.execute(Sql.of("DROP DATABASE IF EXISTS hookline_own SYNC"));
    admin.strings(Sql.of(RESET)).forEach(statement -> admin.execute(Sql.of(statement)));
  }

  Path backups() {
    return Path.of(server.backupLocation());
  }

  ClickHouseClient as(Password user) {
    return client(URI.create(server.httpUrl()), user);
  }

  /**
   * Runs a task, and returns whether it has finished.
   *
   * @param killAfter how many of its statements reach ClickHouse; 0 for all
   */
  boolean run(Password user, int killAfter, Consumer<ClickHouseClient> task) {
    if (killAfter == 0) {
      task.accept(as(user));
      return true;
    }
    AtomicInteger statements = new AtomicInteger();
    proxy.beforeRequest(
        statement -> {
          if (statements.incrementAndGet() > killAfter) {
            throw new IllegalStateException("the process is dead");
          }
        });
    try {
      task.accept(client(proxy.address(), user));
    } catch (HooklineException | AssertionError e) {
      if (statements.get() <= killAfter) {
        throw e;
      }
    }
    return statements.get() <= killAfter;
  }

  /** Waits for the mutations and refreshes, so that no result depends on the machine's speed. */
  void awaitIdle() {
    awaitNoRow(Sql.of(BACKGROUND_WORK));
  }

  /**
   * Waits for a whole second after an epoch millisecond, because refreshes are dated in seconds.
   */
  void awaitSecondAfter(long time) {
    awaitNoRow(Sql.of("SELECT '' WHERE toInt64(now()) * 1000 <= {time:Int64}").bind("time", time));
  }

  private void awaitNoRow(Sql query) {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(30))
        .until(() -> as(Password.WRITER).strings(query).isEmpty());
  }

  private ClickHouseClient client(URI url, Password user) {
    return new ClickHouseClient(
        url, "hookline_" + user.label(), server.passwordOf(user), "hookline", TIMEOUT);
  }

  @Override
  public void close() {
    proxy.close();
    server.close();
  }
}
