package dev.hookline.importer;

import static dev.hookline.reconciler.api.ApiFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.facts.shipping.Shipped;
import dev.hookline.facts.shipping.Way;
import dev.hookline.factstore.FactStore;
import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.importer.fake.RecordedApi;
import dev.hookline.importer.github.GitHubImport;
import dev.hookline.importer.jira.JiraImport;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.GitHubApi;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports the files of resources/imports, and a history for each way of shipping. */
class ImportCasesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant NOW = Instant.parse("2026-09-01T00:00:00Z");

  private static final Duration WEEK = Duration.ofDays(7);
  private static final Path CASES =
      Checkout.root().resolve("delivery-metrics/src/test/resources/imports");
  private static final Map<String, List<String>> SKIPPED = new HashMap<>();

  @TempDir private static Path directory;
  private static MigratedDatabase database;

  @BeforeAll
  static void importEverything() throws IOException {
    database = MigratedDatabase.empty(STACK.clickHouse());
    for (String name : cases()) {
      importCase(name);
    }
    for (Way way : Way.values()) {
      importHistory(way);
    }
    database.events().flush();
    FactStore.updateAll(database.writer());
  }

  static List<String> cases() throws IOException {
    try (Stream<Path> files = Files.list(CASES)) {
      return files
          .map(file -> file.getFileName().toString().replace(".json", ""))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aCaseGivesItsRows(String name) throws IOException {
    // Each case has a query and the expected rows. If the import must skip something, "skipped"
    // names it, or "skipsSeveral" is true.
    JsonNode given = read(name);
    if (given.path("skipsSeveral").asBoolean()) {
      assertThat(SKIPPED.get(name))
          .hasSizeGreaterThan(1)
          .noneMatch(line -> line.contains("fern/empty"));
    } else {
      assertThat(SKIPPED.get(name))
          .hasSize(given.has("skipped") ? 1 : 0)
          .allMatch(line -> line.contains(text(given, "/skipped") + ": "));
    }
    String query = text(given, "/query").replace("{org}", name);
    assertThat(database.writer().query(Sql.of(query)).get("data"))
        .as("%s: %s", name, text(given, "/why"))
        .containsExactlyElementsOf(given.get("rows"));
  }

  private static JsonNode read(String name) throws IOException {
    return new ObjectMapper().readTree(CASES.resolve(name + ".json").toFile());
  }

  /**
   * Imports a case. If it has an {@code earlier} state of the API, that is imported first, as of a
   * week before.
   */
  private static void importCase(String name) throws IOException {
    JsonNode given = read(name);
    CatalogRows.insert(database.writer(), name, given.path("catalog"));
    try (FakeHistoryServer api = new FakeHistoryServer(NOW.minus(WEEK))) {
      api.pageSize = 2;
      if (given.has("earlier")) {
        api.fault = new RecordedApi(api, given.get("earlier"));
        TestImport.run(database, name, plan(api, given), directory, any -> {});
      }
      api.sleep(WEEK);
      api.fault = new RecordedApi(api, given.get("world"));
      SKIPPED.put(
          name, TestImport.run(database, name, plan(api, given), directory, any -> {}).skipped());
    } catch (HooklineException e) {
      SKIPPED.put(name, List.of("the import ended: " + e.getMessage()));
    }
  }

  private static ImportPlan plan(FakeHistoryServer api, JsonNode given) {
    if (given.get("world").has("issues")) {
      return JiraImport.plan(api.jira.client(), List.of("FERN"), LocalDate.EPOCH);
    }
    Map<String, String> options =
        Map.of(given.at("/args/0").asText(), given.at("/args/1").asText());
    return GitHubImport.plan(
        new GitHubApi(
            Settings.of(ApiConfig.GitHub.class, Map.of("url", api.url().toString(), "token", "t")),
            "fern",
            api,
            System.out::println),
        Stream.ofNullable(options.get("--repos")).toList(),
        Instant.parse(options.getOrDefault("--since", "2000-01-01") + "T00:00:00Z"),
        /* jobs= */ false);
  }

  /** Imports a history twice: all at once, and in four parts as it unfolds. */
  private static void importHistory(Way way) throws IOException {
    Shipped shipped = way.simulate(Long.getLong("import.seed", 1));
    String name = way.name().toLowerCase(Locale.ROOT);
    for (String org : List.of("-hooked", "-imported", "-repeated")) {
      CatalogRows.insert(
          database.writer(), name + org, new YAMLMapper().readTree(shipped.catalog()));
    }
    try (FakeHistoryServer api = new FakeHistoryServer(shipped.webhooks().get(0).at())) {
      int left = shipped.webhooks().size();
      for (Webhook webhook : shipped.webhooks()) {
        api.sleep(Duration.between(api.now(), webhook.at()));
        api.apply(webhook);
        database.events().add(name + "-hooked", webhook, webhook.at());
        if (--left % (1 + shipped.webhooks().size() / 4) == 0) {
          api.sleep(Duration.ofMinutes(left == 0 ? 5 : 0));
          importAll(api, name + "-repeated");
        }
      }
      importAll(api, name + "-imported");
    }
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void importAndWebhooksGiveTheSameLinks(Way way) {
    String name = way.name().toLowerCase(Locale.ROOT);
    for (String select :
        List.of(
            "sha, title, first_commit_at, deployed_at, deployment_id, link_method, services, counted, why_not FROM v_changes",
            "* EXCEPT (org, url) FROM v_deployments")) {
      Function<String, List<String>> rows =
          org -> database.lines("SELECT %s WHERE org = '%s'".formatted(select, name + org));
      List<String> hooked = rows.apply("-hooked");
      assertThat(rows.apply("-imported"))
          .as("imported")
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(hooked);
      assertThat(rows.apply("-repeated"))
          .as("repeated")
          .containsExactlyInAnyOrderElementsOf(hooked);
    }
  }

  private static void importAll(FakeHistoryServer api, String org) throws IOException {
    ImportPlan plan =
        GitHubImport.plan(
            api.client(System.out::println), List.of(), Instant.EPOCH, /* jobs= */ false);
    assertThat(TestImport.run(database, org, plan, directory, any -> {}).skipped()).isEmpty();
  }
}
