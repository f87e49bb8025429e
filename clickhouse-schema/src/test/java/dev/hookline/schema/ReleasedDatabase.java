package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.docs.Releases;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A server of its own with the database that 0.4.0 has left in {@code dev/releases}. */
public final class ReleasedDatabase implements AutoCloseable {

  /** The name of the released database. */
  public static final String NAME = "hookline";

  private record Table(String name, String createTableQuery) {}

  private final EmbeddedClickHouse server;

  /** Unpacks the database into an empty directory, and starts the server. */
  public ReleasedDatabase(Path directory) throws IOException, InterruptedException {
    Path archive = Releases.ofCheckout().root().resolve("dev/releases/0.4.0/installation.tar.gz");
    Process tar =
        new ProcessBuilder(
                "tar", "--no-same-owner", "-xzf", archive.toString(), "./home/clickhouse")
            .directory(directory.toFile())
            .start();
    assertThat(tar.waitFor()).as("exit code of tar").isZero();
    server = EmbeddedClickHouse.startForTests(directory.resolve("home/clickhouse"));
  }

  /** Returns a client with all privileges, whose default is the released database. */
  public ClickHouseClient client() {
    return client(NAME);
  }

  /** Returns a client with all privileges for another database. */
  public ClickHouseClient client(String database) {
    return new ClickHouseClient(
        URI.create(server.httpUrl()), server.user(), server.password(), database);
  }

  /** Returns the folder into which the server may write backups. */
  public String backups() {
    return server.backupLocation();
  }

  /** Migrates the released database, or creates another one. */
  public MigrationReport migrate(String database, List<Schema> schemas) {
    MigrationSettings settings =
        MigrationSettings.of(client().url(), server.user(), server.password(), "");
    return new Migrator(settings.withDatabase(database), schemas).migrate();
  }

  /**
   * Migrates the released database in many runs. Each is killed after the first change that no
   * earlier run has made, so a run dies after every statement.
   *
   * @return the number of killed runs
   */
  public int migrateWithKills(List<Schema> schemas) throws IOException {
    Set<Sql> seen = new HashSet<>();
    int kills = 0;
    while (StatementProxy.isKilled(
        client(),
        NAME,
        schemas,
        statement -> !statement.text().startsWith("SELECT") && seen.add(statement))) {
      kills++;
    }
    return kills;
  }

  /**
   * Returns the statement that would create each table and view. It has no name of the database,
   * and sorted settings. Comments of views have checksums of the query, so they are compared too.
   */
  public Map<String, String> definitions(String database) {
    Sql tables =
        Sql.of("SELECT name, create_table_query FROM system.tables WHERE database = {name:String}");
    Map<String, String> definitions = new TreeMap<>();
    for (Table table : client().list(tables.bind("name", database), Table.class)) {
      String sql = table.createTableQuery().replace(database + ".", "");
      if (sql.startsWith("CREATE TABLE")) {
        int start = sql.lastIndexOf(" SETTINGS ") + " SETTINGS ".length();
        List<String> settings = new ArrayList<>(Arrays.asList(sql.substring(start).split(", ")));
        settings.sort(null);
        sql = sql.substring(0, start) + settings;
      }
      definitions.put(table.name(), sql);
    }
    return definitions;
  }

  @Override
  public void close() {
    server.close();
  }
}
