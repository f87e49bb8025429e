package dev.hookline.schema;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A database with the schemas on the class path, which the test classes of a JVM use one after
 * another. A test need not clean up, because the next one starts with {@link #empty}. The database
 * is migrated once, and again only after a test has changed one of its tables or views.
 */
public final class MigratedDatabase {

  /** The name of the database that {@link #empty(EmbeddedClickHouse)} returns. */
  public static final String NAME = "migrated";

  /** Omits the inner tables of materialized views, which are dropped with their views. */
  private static final String TABLES =
      """
      SELECT name, create_table_query AS definition,
          ifNull(total_rows, 0) > 0 AND engine LIKE '%MergeTree' AND NOT startsWith(name, 'schema_migrations') ? 1 : 0 AS filled
      FROM system.tables WHERE database = {name:String} AND NOT startsWith(name, '.')""";

  /** The definitions of each database's tables and views, as the migration leaves them. */
  private static final Map<String, Map<String, String>> MIGRATED = new ConcurrentHashMap<>();

  private record Table(String name, String definition, int filled) {}

  private final EmbeddedClickHouse server;
  private final String name;
  private final EventLoader events;

  private MigratedDatabase(EmbeddedClickHouse server, String name) {
    this.server = server;
    this.name = name;
    this.events = new EventLoader(writer());
  }

  /** Returns the shared database, without anything that earlier tests have left in it. */
  public static MigratedDatabase empty(EmbeddedClickHouse server) {
    return empty(server, NAME);
  }

  /** Like {@link #empty(EmbeddedClickHouse)}, at the cost of another migration. */
  public static MigratedDatabase empty(EmbeddedClickHouse server, String name) {
    MigratedDatabase database = new MigratedDatabase(server, name);
    database.clear();
    database.run("SYSTEM START MERGES");
    return database;
  }

  /**
   * Starts and migrates a server as {@code hookline up} does, for tests that depend on the users'
   * real grants. The caller closes the {@link #server}.
   *
   * @param sync whether the server syncs a part to disk before it acknowledges the insert
   */
  public static MigratedDatabase withRealGrants(Path home, boolean sync) {
    DataDirectory stack = new DataDirectory(home);
    MigratedDatabase database =
        new MigratedDatabase(
            EmbeddedClickHouse.start(stack, 0, stack.backups().toString(), sync),
            MigrationSettings.DEFAULT_DATABASE);
    database.clear();
    return database;
  }

  /** Removes all rows, the users' tables, and the tables that a test has added. */
  public void clear() {
    String password = server.passwordOf(Password.MIGRATION);
    ClickHouseClient admin =
        new ClickHouseClient(url(), MigrationSettings.MIGRATION, password, "system");
    admin.execute(Sql.of("DROP DATABASE IF EXISTS " + name + "_own SYNC"));
    Sql listTables = Sql.of(TABLES).bind("name", name);
    List<Table> tables = admin.list(listTables, Table.class);
    Map<String, String> migrated = MIGRATED.get(name);
    if (migrated == null || !definitions(tables).entrySet().containsAll(migrated.entrySet())) {
      admin.execute(Sql.of("DROP DATABASE IF EXISTS " + name + " SYNC"));
      MigrationSettings settings =
          MigrationSettings.of(url(), MigrationSettings.MIGRATION, password, "");
      new Migrator(settings.withDatabase(name)).migrate();
      MIGRATED.put(name, definitions(admin.list(listTables, Table.class)));
      return;
    }
    for (Table table : tables) {
      if (!migrated.containsKey(table.name())) {
        admin.execute(Sql.of("DROP TABLE %s.`%s` SYNC".formatted(name, table.name())));
      } else if (table.filled() == 1 || table.name().equals("normalized_events")) {
        // After a deletion, the empty table still remembers the blocks that it has had.
        admin.execute(Sql.of("TRUNCATE TABLE %s.%s".formatted(name, table.name())));
      }
    }
  }

  private static Map<String, String> definitions(List<Table> tables) {
    return tables.stream().collect(Collectors.toMap(Table::name, Table::definition));
  }

  public EmbeddedClickHouse server() {
    return server;
  }

  public String name() {
    return name;
  }

  /** Returns the address of the server's HTTP interface. */
  public URI url() {
    return URI.create(server.httpUrl());
  }

  /** Returns a client of the writer, who has all privileges on the shared server. */
  public ClickHouseClient writer() {
    return as(Password.WRITER);
  }

  /** Returns a client of the analyst, who only reads. */
  public ClickHouseClient analyst() {
    return as(Password.ANALYST);
  }

  public ClickHouseClient as(Password user) {
    return as(user, url());
  }

  /** Returns a client that reaches the database at another address, such as that of a proxy. */
  public ClickHouseClient as(Password user, URI address) {
    return new ClickHouseClient(address, "hookline_" + user.label(), server.passwordOf(user), name);
  }

  /** Returns the writer of the shared database, behind a proxy. */
  public static ClickHouseClient writerAt(URI proxy, EmbeddedClickHouse server) {
    return new MigratedDatabase(server, NAME).as(Password.WRITER, proxy);
  }

  /** Returns the loader of this database, which the methods below flush before their statement. */
  public EventLoader events() {
    return events;
  }

  /** Runs a statement as the writer. */
  public void run(String sql) {
    lines(sql);
  }

  /** Returns the result of a query as lines of TSV. */
  public List<String> lines(String sql) {
    events.flush();
    return writer().text(sql, "TSV").lines().toList();
  }

  /** Returns the result of a query that has one value. */
  public String value(String sql) {
    return String.join("\n", lines(sql));
  }

  /** Returns the rows of a query unescaped, with spaces between the columns, and NULL as NULL. */
  public List<String> rows(String sql) {
    events.flush();
    return rows(writer(), Sql.of(sql));
  }

  /** Like {@link #rows(String)}, for any client. */
  public static List<String> rows(ClickHouseClient client, Sql sql) {
    return client.text(sql, "TSVRaw").replace("\\N", "NULL").replace('\t', ' ').lines().toList();
  }
}
