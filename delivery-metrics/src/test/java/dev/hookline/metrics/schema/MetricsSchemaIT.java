package dev.hookline.metrics.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.Schema;
import dev.hookline.schema.SchemaContract;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MetricsSchemaIT extends SchemaContract {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static MigratedDatabase database;

  static Schema metrics() {
    return Schema.all().stream()
        .filter(schema -> schema.name().equals("metrics"))
        .findFirst()
        .orElseThrow();
  }

  @BeforeAll
  static void migrate() {
    database = MigratedDatabase.empty(STACK.clickHouse());
  }

  @Override
  protected Schema schema() {
    return metrics();
  }

  @Override
  protected MigratedDatabase database() {
    return database;
  }

  @Override
  protected List<String> deduplicatedTables() {
    return List.of("catalogs");
  }

  @Override
  protected boolean isOwnReleasedView(String name) {
    return Schema.pipeline().views().stream().noneMatch(view -> view.name().equals(name));
  }

  @Test
  void theCommentOfAStableViewWithParametersHasACallThatWorks() {
    List<String> calls =
        database.rows(
            "SELECT extract(comment, 'SELECT [*] FROM (.+[)])') FROM system.tables"
                + " WHERE database = currentDatabase() AND match(name, '^v_') AND match(create_table_query, '[{][a-z_]+:')");

    assertThat(calls)
        .hasSizeGreaterThanOrEqualTo(2)
        .allSatisfy(call -> assertThat(database.rows("SELECT count() FROM " + call)).hasSize(1));
    assertThat(database.rows("SELECT * FROM v_dora(org = 'acme')")).hasSizeBetween(13, 14);
  }

  @Test
  void everyParameterizedViewReturnsRows() {
    // ClickHouse does not validate a parameterized view when it is created.
    Map<String, String> arguments =
        Map.ofEntries(
            Map.entry("org", "'acme'"),
            Map.entry("repo_id", "0"),
            Map.entry("team", "'core'"),
            Map.entry("service", "''"),
            Map.entry("each", "'team'"),
            Map.entry("role", "'reviewer'"),
            Map.entry("before", "'2026-02-22 18:30:00'"),
            Map.entry("period", "'week'"),
            Map.entry("tz", "'Asia/Kolkata'"),
            Map.entry("from", "'2026-03-01 18:30:00'"),
            Map.entry("to", "'2026-03-08 18:30:00'"),
            Map.entry("at", "now()"),
            Map.entry("time", "'run'"));
    List<String> views =
        database.rows(
            "SELECT name, arrayStringConcat(arrayDistinct(extractAll("
                + "create_table_query, '[{]([a-z_]+):')), ' ') AS parameters"
                + " FROM system.tables WHERE database = currentDatabase() AND parameters <> ''");
    assertThat(views).hasSizeGreaterThanOrEqualTo(2);
    for (String view : views) {
      List<String> words = List.of(view.split(" "));
      String call =
          words.stream()
              .skip(1)
              .map(name -> "`" + name + "` = " + arguments.get(name))
              .collect(Collectors.joining(", ", words.get(0) + "(", ")"));
      // For an empty period, only the views that list facts return no row.
      assertThat(database.rows("SELECT * FROM " + call).isEmpty())
          .as(call)
          .isEqualTo(
              words
                  .get(0)
                  .matches(
                      "v_review_queue|internal_(dora_(changes|deployments|groups)|effort|findings|ignored_reviews|live_comments|longest_jobs"
                          + "|event_counts|explained_checks|manifest_paths|mixed_deployments|reported_services|robots|truncated_changes)"));
    }
  }
}
