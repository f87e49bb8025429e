package dev.hookline.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.SqlQuotes;
import dev.hookline.schema.internal.MigrationClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The database in which the builder creates views and tables, such as {@code hookline_work}. The
 * grants and limits are in {@code V133__work_database_for_users.sql}.
 */
public final class WorkDatabase {
  /** The ClickHouse user who reads Hookline's views, and writes only to the work database. */
  public static final String BUILDER = "hookline_builder";

  private static final String SUFFIX = "_work";
  private static final int MAX_VIEW_DEPTH = 10;

  private static final Sql OBJECTS =
      Sql.of(
          """
          SELECT name, toString(uuid) AS uuid, engine, ifNull(total_bytes, 0) AS bytes, create_table_query AS definition
          FROM system.tables WHERE database = currentDatabase() || '_work' AND NOT startsWith(name, '.') ORDER BY name""");

  /** A view with parameters has no columns, so the join leaves it out. */
  private static final Sql VIEWS =
      Sql.of(
          """
          SELECT name, as_select, comment, columns FROM system.tables AS t
          JOIN (SELECT table, groupArray(name || ' ' || type) AS columns FROM system.columns
              WHERE database = currentDatabase() GROUP BY table) AS c ON c.table = t.name
          WHERE database = currentDatabase() AND engine = 'View' ORDER BY name""");

  private static final Sql REFRESHING =
      Sql.of(
          "SELECT view FROM system.view_refreshes WHERE database = currentDatabase() || '_work' AND status != 'Disabled'");

  /** A table or a view of the builder. */
  public record WorkObject(
      String name, String uuid, String engine, long bytes, String definition) {}

  private record StoredView(String name, String asSelect, String comment, List<String> columns) {}

  private WorkDatabase() {}

  /** Returns the name of the work database that belongs to one of Hookline's databases. */
  public static String nameFor(String database) {
    return database + SUFFIX;
  }

  /** Takes a client of Hookline's database. The list is empty if there is no work database. */
  public static List<WorkObject> objects(ClickHouseClient client) {
    return client.list(OBJECTS, WorkObject.class);
  }

  /**
   * Creates the database, gives the builder its password, and lets it read the views. Call it after
   * the migrations. Idempotent.
   *
   * @return lines for the user. A failure is only a warning, because the pipeline does not need it
   */
  public static List<String> open(MigrationSettings settings, String password) {
    MigrationClient client = new MigrationClient(settings);
    String step = "preparing " + nameFor(settings.database());
    List<String> lines = new ArrayList<>();
    try {
      client.execute("CREATE DATABASE IF NOT EXISTS " + nameFor(settings.database()), step);
      var builder = new ClickHouseClient(settings.endpoint(), BUILDER, password, "system");
      if (!canLogIn(builder)) {
        String hash = Literals.of(ContentHash.of(password.getBytes(UTF_8)));
        client.execute("ALTER USER " + BUILDER + " IDENTIFIED WITH sha256_hash BY " + hash, step);
        lines.add("set the password of " + BUILDER);
      }
      // The builder may read no table. The analyst reads no payload, so it is a safe definer.
      Sql invokers =
          Sql.of(
                  """
                  SELECT name FROM system.tables WHERE database = {database:String} AND has({views:Array(String)}, name)
                      AND startsWith(name, 'v_') AND NOT endsWith(name, '_with_payloads') AND definer = ''""")
              .bind("views", View.all().stream().map(View::name).toList());
      for (String view : client.query(invokers, String.class, step)) {
        client.execute(
            "ALTER TABLE %s.%s MODIFY SQL SECURITY DEFINER DEFINER = %s"
                .formatted(settings.database(), view, MigrationSettings.ANALYST),
            step);
      }
      if (builder.one(Sql.of("CHECK GRANT TABLE ENGINE ON Memory"), Integer.class) == 1) {
        throw new MigrationException(
            BUILDER
                + " can fill the server's memory with a Memory table; turn on table_engines_require_grant");
      }
    } catch (MigrationException | ClickHouseException e) {
      lines.add("warning: " + e.getMessage() + "; see docs/install/clickhouse.md");
    }
    return lines;
  }

  /**
   * Stops the refreshable views until ClickHouse restarts, and returns a line for each. A refresh
   * runs without a user, so it escapes the limits on all of the builder's statements together.
   */
  public static List<String> stopRefreshes(ClickHouseClient writer) {
    List<String> lines = new ArrayList<>();
    for (String view : writer.strings(REFRESHING)) {
      String name = nameFor(writer.database()) + "." + SqlQuotes.identifier(view);
      writer.execute(Sql.of("SYSTEM STOP VIEW " + name));
      lines.add(
          "stopped the refreshable view " + name + "; see docs/reference/limits.md#the-builder");
    }
    return lines;
  }

  private static boolean canLogIn(ClickHouseClient builder) {
    try {
      builder.execute(Sql.of("SELECT 1"));
      return true;
    } catch (ClickHouseException e) {
      return e.isRejected(); // such as by the limit of concurrent queries, after the login
    }
  }

  /**
   * Replaces each view whose input has lost a column or changed a type, because ClickHouse would
   * convert the values to the types that the view had when it was created.
   *
   * @return a line for each view that it has replaced, and a warning for each that is broken
   */
  public static Set<String> updateViews(ClickHouseClient builder) {
    ClickHouseClient client = builder.withTimeout(Duration.ofSeconds(5)).withServerTimeout();
    Set<String> lines = new LinkedHashSet<>();
    try {
      // A replaced view can change the views that read it.
      int known = -1;
      for (int depth = 0; depth < MAX_VIEW_DEPTH && lines.size() > known; depth++) {
        known = lines.size();
        client.list(VIEWS, StoredView.class).forEach(view -> update(client, view, lines));
      }
    } catch (ClickHouseException e) {
      lines.add(
          "warning: the views of %s were not checked: %s"
              .formatted(client.database(), e.getMessage()));
    }
    return lines;
  }

  private static void update(ClickHouseClient client, StoredView view, Set<String> lines) {
    String name = client.database() + "." + view.name();
    try {
      List<String> columns = new ArrayList<>();
      client.forEachRow(
          Sql.of("DESCRIBE (" + view.asSelect() + ")"),
          row -> columns.add(row.path("name").asText() + " " + row.path("type").asText()));
      if (!columns.containsAll(view.columns())) {
        client.execute(
            Sql.of(
                "CREATE OR REPLACE VIEW %s AS (%s) COMMENT %s"
                    .formatted(
                        SqlQuotes.identifier(view.name()),
                        view.asSelect(),
                        Literals.of(view.comment()))));
        lines.add("replaced " + name + ", because the columns of its input have changed");
      }
    } catch (ClickHouseException e) {
      if (!e.isRejected()) {
        throw e;
      }
      lines.add(
          "warning: correct or drop the view %s, which fails: %.200s"
              .formatted(name, e.getMessage()));
    }
  }
}
