package dev.hookline.schema;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A database that does not exist yet, for tests of the migrator and tests on a container. All other
 * tests use {@link MigratedDatabase}.
 */
public final class ScratchDatabase implements AutoCloseable {

  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final MigrationSettings settings;
  private final ClickHouseClient client;

  /** Picks a unique name. Does not create the database. */
  public ScratchDatabase(ClickHouseServer server) {
    String name = "t" + ProcessHandle.current().pid() + "_" + NUMBER.incrementAndGet();
    this.settings =
        new MigrationSettings(
            URI.create(server.httpUrl()),
            server.user(),
            server.password(),
            name,
            "job-password",
            "writer-password",
            "auditor-password",
            "analyst-password",
            MigrationSettings.DEFAULT_STATEMENT_TIMEOUT,
            "");
    this.client = client("default");
  }

  /** Returns the settings with which a test migrates it. */
  public MigrationSettings settings() {
    return settings;
  }

  MigrationReport migrate(List<Migration> files) {
    return migrate(files, List.of());
  }

  MigrationReport migrate(List<Migration> files, List<View> views) {
    return migrator(settings, files, views).migrate();
  }

  static Migrator migrator(MigrationSettings settings, List<Migration> files, List<View> views) {
    return new Migrator(settings, List.of(new Schema(Schema.PIPELINE, files, views)));
  }

  /** Runs a statement; {@code DB} in it stands for the database. */
  void run(String sql) {
    client.execute(Sql.of(named(sql)));
  }

  /** Returns each row as its columns joined by spaces. */
  List<String> rows(String sql) {
    return MigratedDatabase.rows(client, Sql.of(named(sql)));
  }

  /** Returns a client with all privileges, which works once the database exists. */
  public ClickHouseClient client() {
    return client(settings.database());
  }

  private ClickHouseClient client(String database) {
    return new ClickHouseClient(
        settings.endpoint(), settings.user(), settings.password(), database);
  }

  /** Replaces {@code DB} with the database's name. */
  String named(String sql) {
    return sql.replace("DB.", settings.database() + ".")
        .replace("'DB'", "'" + settings.database() + "'");
  }

  @Override
  public void close() {
    run("DROP DATABASE IF EXISTS " + settings.database());
  }
}
