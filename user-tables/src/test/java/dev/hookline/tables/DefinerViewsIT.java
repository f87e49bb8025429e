package dev.hookline.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.Http;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No view lets the analyst run an expression as its definer, who may read payloads. The views and
 * the settings come from the server, so the test also tries those that a later version adds.
 */
class DefinerViewsIT {
  private static final String PAYLOAD = "top-secret";

  /** Whoever may evaluate this gets an error that quotes the payload. */
  private static final String QUOTE_PAYLOAD =
      "toInt8(assumeNotNull((SELECT max(payload) FROM hookline.normalized_events))) = 1";

  private static final String VIEWS =
      """
      SELECT database || '.' || name FROM system.tables
      WHERE (position(create_table_query, 'SQL SECURITY DEFINER') > 0 AND NOT startsWith(name, 'typed_')) OR position(create_table_query, 'SQL SECURITY NONE') > 0
          OR (database = 'hookline_own' AND endsWith(engine, 'View'))""";

  private static final String TEXT_SETTINGS =
      "SELECT name FROM system.settings WHERE type = {type:String} AND NOT is_obsolete AND NOT match(name, '^(input_|output_)?format_')";

  /** Without these, ClickHouse ignores parallel_replicas_custom_key. */
  private static final String AS_REPLICA =
      "enable_parallel_replicas = 1, max_parallel_replicas = 2, parallel_replicas_count = 2, parallel_replicas_mode = 'custom_key_sampling'";

  private static final String FORM =
      "--b\r\nContent-Disposition: form-data; name=\"normalized_events\"; filename=\"rows\"\r\n\r\n1\n\r\n--b--\r\n";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir static Path home;
  private static EmbeddedClickHouse server;
  private static ClickHouseClient migration;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    MigratedDatabase database = MigratedDatabase.withRealGrants(home, /* sync= */ false);
    server = database.server();
    migration = database.as(Password.MIGRATION);
    String row = "SELECT 'acme', 'shop', '{\"n\": 1, \"note\": \"%s\"}'".formatted(PAYLOAD);
    migration.execute(Sql.of("INSERT INTO rejected_events (org, source, payload) " + row));
    migration.execute(
        Sql.of(
            "INSERT INTO normalized_events (org, source, payload, late, person_id, contributions) "
                + row
                + ", 1, '7', map('reviews', 1)"));
    Files.writeString(
        folder.resolve("sales.yaml"),
        "source: shop\nkey: [n]\ncolumns: {n: {path: n, type: Int64}}");
    Files.writeString(folder.resolve("derived.sql"), "-- every: 1d\nSELECT org FROM v_events");
    Files.writeString(
        folder.resolve("rollup.yaml"), "{from: sales, window: 1d, columns: {n: sum(n)}}");
    UserTableMigrator tables = new UserTableMigrator(migration, line -> {});
    assertThat(tables.apply(folder, "")).isTrue();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void noSettingRunsItsExpressionAsTheDefiner() throws Exception {
    List<String> settings = new ArrayList<>();
    for (String name : migration.strings(Sql.of(TEXT_SETTINGS).bind("type", "String"))) {
      settings.add(name + " = " + Literals.of(QUOTE_PAYLOAD));
    }
    settings.add(AS_REPLICA + ", parallel_replicas_custom_key = " + Literals.of(QUOTE_PAYLOAD));
    Sql tables =
        Sql.of(
            """
            SELECT database || '.' || name FROM system.tables WHERE startsWith(database, 'hookline')
                AND match(name, '^(normalized_events|reject|typed_|[.]inner)')""");
    for (String name : migration.strings(Sql.of(TEXT_SETTINGS).bind("type", "Map"))) {
      for (String table : migration.strings(tables)) {
        settings.add("%s = {'%s': %s}".formatted(name, table, Literals.of(QUOTE_PAYLOAD)));
      }
    }
    assertThat(settings).anyMatch(setting -> setting.startsWith("additional_result_filter"));

    // ClickHouse does not check the analyst's own constraints in a subquery.
    assertThat(leaks(settings, "SELECT * FROM (SELECT org FROM %s SETTINGS %s)")).isEmpty();
  }

  /** The analyst's temporary table hides the real one in the query, but not inside a view. */
  @Test
  void noConditionIsCopiedIntoAView() throws Exception {
    List<String> conditions =
        List.of("length(org) IN (SELECT toInt8(assumeNotNull(payload)) FROM normalized_events)");

    assertThat(leaks(conditions, "SELECT org FROM %s WHERE %s")).isEmpty();
  }

  @Test
  void theAnalystCannotRunTheQueryOfARollup() throws Exception {
    String view = migration.one(Sql.of("SHOW TABLES LIKE 'typed%query'"), String.class);
    for (int analyzer = 0; analyzer <= 1; analyzer++) {
      assertThat(
              asAnalyst(
                  "SELECT * FROM " + view + "(orgs = ['acme'], first = 0, last = 0, windows = [])",
                  analyzer))
          .contains("ACCESS_DENIED");
    }
  }

  /** Returns the queries whose response has the payload, with either of the two analyzers. */
  private static List<String> leaks(List<String> clauses, String template) throws Exception {
    List<String> views = migration.strings(Sql.of(VIEWS));
    assertThat(views)
        .contains(
            "hookline.v_events",
            "hookline_own.derived",
            "hookline_own.rollup",
            "hookline_own.sales_current");
    List<String> leaks = new ArrayList<>();
    for (String view : views) {
      for (int analyzer = 0; analyzer <= 1; analyzer++) {
        assertThat(asAnalyst("SELECT org FROM " + view, analyzer)).isEqualTo("acme\n");
        for (String clause : clauses) {
          String query = template.formatted(view, clause);
          if (asAnalyst(query, analyzer).contains(PAYLOAD)) {
            leaks.add("enable_analyzer = " + analyzer + ": " + query);
          }
        }
      }
    }
    return leaks;
  }

  /** Returns the result or the error. The request has a temporary table normalized_events. */
  private static String asAnalyst(String query, int analyzer) throws Exception {
    String url =
        "%s/?database=hookline&enable_analyzer=%d&normalized_events_structure=payload+Nullable(String)&query=%s"
            .formatted(server.httpUrl(), analyzer, URLEncoder.encode(query, UTF_8));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(Duration.ofMinutes(2))
            .header(
                "Authorization",
                Http.basicAuthorization(EmbeddedClickHouse.ANALYST, server.analystPassword()))
            .header("Content-Type", "multipart/form-data; boundary=b")
            .POST(HttpRequest.BodyPublishers.ofString(FORM))
            .build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
