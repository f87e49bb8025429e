package dev.hookline.importer;

import static dev.hookline.importer.api.ApiFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.Settings;
import dev.hookline.facts.shipping.Shipped;
import dev.hookline.facts.shipping.Way;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.importer.fake.FakeApiServer;
import dev.hookline.importer.fake.RecordedApi;
import dev.hookline.importer.github.GitHubImport;
import dev.hookline.importer.jira.JiraImport;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Imports the files of resources/cases, and a history for each way of shipping. */
class ImportCasesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant NOW = Instant.parse("2026-09-01T00:00:00Z");

  private static final Duration WEEK = Duration.ofDays(7);
  private static final Path CASES =
      Path.of(System.getProperty("hookline.root"), "operations/importer/src/test/resources/cases");
  private static final Map<String, List<String>> SKIPPED = new HashMap<>();

  @TempDir private static Path directory;
  private static EventTables tables;

  @BeforeAll
  static void importEverything() throws IOException {
    tables = new EventTables(STACK.clickHouse(), MigratedDatabase.NAME);
    try (Stream<Path> files = Files.list(CASES)) {
      for (Path file : files.toList()) {
        importCase(file.getFileName().toString().replace(".json", ""));
      }
    }
    for (Way way : Way.values()) {
      importHistory(way);
    }
    tables.updateFacts();
  }

  @AfterAll
  static void drop() {
    tables.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      deploying-job               |                         | 2026-01-01 00:06:00.000
      fork-and-missing-field      | pull request 2          | 1 24; 3 48
      one-deleted-issue           | issue 2                 | 2 2026-01-01 05:00:00.000
      one-forbidden-field         | of pull request 3       | 5
      only-inactive               |                         | 1 24; 2 24; 3 24
      personal-account            |                         | 1
      plan-run                    |                         | c1 before the merge; c2 counts; c3 counts
      private-personal-repository |                         | 1
      rerun-failed-jobs           |                         | 1 360 360 2026-01-01 00:12:00.000; 2 1800 360 2026-01-01 05:36:00.000
      review-by-outsider          |                         | fern/open 0; fern/shop 1
      run-touched-later           |                         | 1 0 360 2026-01-01 00:06:00.000
      second-parent               |                         | 1 2 commit 240; 2 1 commit 4; 3 2 commit 10
      since-old-pull-request      |                         | 1 before the first deployment; 3 24
      too-many-releases           | each further release    | 2 2 commit; 3 3 commit
      late-tag                    |                         | 1
      late-merge-and-status       |                         | 1 1
      late-deployed-branch        |                         | 2 commit
      comments-failed-before      |                         | 1
      field-failed-before         |                         | 1
      name-taken-over             |                         | 2
      vanished-commit             | commit m1               | 3
      closed-again-without-event  |                         | 2026-01-04 00:00:00.000
      null-objects                | *                       | deployment 1; deployment_status 1; pull_request 1; push 1; release 1
      one-broken-repository       | *                       | 1
      jira-corrected-later        |                         | 2026-01-03 240
      jira-history                |                         | FERN-1 Shipped done 48 [(Queue,new,48),(Retired,done,2952)]; FERN-2 Shipped done 48 [(Queue,new,48)]; FERN-3 Queue new N []; FERN-4 Shipped done 48 [(Queue,new,5)]
      """)
  void aCaseGivesItsRows(String name, String skipped, String rows) throws IOException {
    JsonNode given = read(name);
    if ("*".equals(skipped)) {
      assertThat(SKIPPED.get(name))
          .hasSizeGreaterThan(1)
          .noneMatch(line -> line.contains("fern/empty"));
    } else {
      assertThat(SKIPPED.get(name))
          .hasSize(skipped == null ? 0 : 1)
          .allMatch(line -> line.contains(skipped + ": "));
    }
    String query = text(given, "/query").replace("{org}", name);
    assertThat(String.join("; ", tables.lines(query)).replace('\t', ' ').replaceAll("[\\\\']", ""))
        .isEqualTo(rows);
  }

  private static JsonNode read(String name) throws IOException {
    return new ObjectMapper().readTree(CASES.resolve(name + ".json").toFile());
  }

  /** A case with an {@code earlier} world was also imported a week before. */
  private static void importCase(String name) throws IOException {
    JsonNode given = read(name);
    tables.applyCatalog(name, given.path("catalog"));
    try (FakeApiServer api = new FakeApiServer(NOW.minus(WEEK))) {
      api.pageSize = 2;
      if (given.has("earlier")) {
        api.fault = new RecordedApi(api, given.get("earlier"));
        tables.runImport(name, plan(api, given), directory, any -> {});
      }
      api.sleep(WEEK);
      api.fault = new RecordedApi(api, given.get("world"));
      SKIPPED.put(name, tables.runImport(name, plan(api, given), directory, any -> {}).skipped());
    } catch (HooklineException e) {
      SKIPPED.put(name, List.of("the import ended: " + e.getMessage()));
    }
  }

  private static ImportPlan plan(FakeApiServer api, JsonNode given) {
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
        Instant.parse(options.getOrDefault("--since", "2000-01-01") + "T00:00:00Z"));
  }

  /** The history is imported at once, and in four parts as it happens. */
  private static void importHistory(Way way) throws IOException {
    Shipped shipped = way.simulate(Long.getLong("import.seed", 1));
    String name = way.name().toLowerCase(Locale.ROOT);
    for (String org : List.of("-hooked", "-imported", "-repeated")) {
      tables.applyCatalog(name + org, new YAMLMapper().readTree(shipped.catalog()));
    }
    try (FakeApiServer api = new FakeApiServer(shipped.webhooks().get(0).at())) {
      int left = shipped.webhooks().size();
      for (Webhook webhook : shipped.webhooks()) {
        api.sleep(Duration.between(api.now(), webhook.at()));
        api.apply(webhook);
        tables.add(EventTables.delivery(name + "-hooked", webhook), webhook.at());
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
          org -> tables.lines("SELECT %s WHERE org = '%s'".formatted(select, name + org));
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

  private static void importAll(FakeApiServer api, String org) throws IOException {
    ImportPlan plan = GitHubImport.plan(api.client(System.out::println), List.of(), Instant.EPOCH);
    assertThat(tables.runImport(org, plan, directory, any -> {}).skipped()).isEmpty();
  }
}
