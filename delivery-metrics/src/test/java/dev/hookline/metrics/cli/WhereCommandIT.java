package dev.hookline.metrics.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.HooklineMain;
import dev.hookline.cli.TestInstallation;
import dev.hookline.contract.EventIdentity;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.JiraProject.Parent;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the output of {@code where} and {@code query}. {@code SearchIT} tests the search itself.
 */
class WhereCommandIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  @TempDir private static Path home;
  private static TestInstallation installation;

  @BeforeAll
  static void insertEvents() throws IOException {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation team = new SimulatedOrganisation("acme", 1, webhooks::add);
    User ada = team.user("ada");
    team.jiraProject("SHOP")
        .titledIssue(ada, hour(0), "Gift cards", "Story", "High", new Parent("PLAN-1", "Pricing"));
    SimulatedRepository shop = team.repository("shop");
    SimulatedPullRequest live =
        shop.pullRequest(
            ada, hour(1), "shop-1-prices", shop.commit(ada, hour(0), "a").message("Round prices"));
    live.review(team.user("bob"), hour(49), "approved");
    live.merge(ada, hour(50), SimulatedPullRequest.MergeMethod.SQUASH);
    shop.deploy(hour(51), "production", shop.head()).status(hour(51), "success");
    SimulatedRepository web = team.repository("web\nforged line");
    web.pullRequest(
        ada, hour(1), "vouchers", web.commit(ada, hour(1), "a").message("Sell vouchers"));

    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    database
        .events()
        .addAll("umbrella", webhooks.stream())
        .add(new EventIdentity("acme", "github", "1"), "ping", "{}", Instant.now())
        .flush();
    UnmergedFacts.update(database.writer());
    Path tables = Files.createDirectory(home.resolve("tables"));
    Files.writeString(
        tables.resolve("orders.yaml"),
        "{source: custom-shop, key: id, columns: {id: {path: id, type: Int64}}}");
    Files.writeString(
        tables.resolve("daily.yaml"), "{from: orders, window: 1d, columns: {events: count()}}");
    Files.writeString(tables.resolve("totals.sql"), "-- every: 1d\nSELECT 1 AS one");
    assertThat(new UserTableMigrator(database.writer(), line -> {}).apply(tables, "")).isTrue();
    installation = TestInstallation.create(home, database);
  }

  @Test
  void eachMatchIsOneLine() {
    assertThat(installation.output("where", "--org=umbrella", "--tz=Europe/Berlin", "shop#1"))
        .isEqualTo(
            "acme/shop#1 \"Round prices\": live in acme/shop since 2025-03-05 04:00 CET."
                + " Longest wait: 2 d for the first review.\n");
    assertThat(installation.output("where", "--org=umbrella", "sell", "vouchers"))
        .hasLineCount(1)
        .endsWith("for the first review, so far.\n");
    assertThat(installation.output("where", "--org=umbrella", "gift"))
        .hasLineCount(1)
        .startsWith("issue SHOP-1 ");
  }

  @Test
  void findsARefusalAlsoOfAnOrganisationWithoutEvents() throws IOException {
    String refusals =
        """
        {"run": "a", "total": 1, "refusals": [{"number": 1, "receivedAt": "2026-03-02T14:05:00Z", "org": "", "source": "",
         "type": "push", "id": "ab-12", "status": 404, "reason": "not-found", "summary": "", "signed": false}]}""";
    try (StubServer gateway = new StubServer().stub("/refusals", refusals)) {
      TestInstallation both =
          new TestInstallation(home, Files.copy(installation.file(), home.resolve("gateways.yaml")))
              .set("admin", "\"http://127.0.0.1:1," + gateway.base() + "\"");

      for (String org : List.of("--org=acme", "--org=new")) {
        assertThat(both.output("where", org, "AB-12"))
            .isEqualTo("2026-03-02T14:05:00Z refused (not-found, unverified) - push ab-12\n");
        assertThat(
                both.run("where", org, "--json", "ab-12").json().at("/refusals/0/reason").asText())
            .isEqualTo("not-found");
      }
      assertThat(both.run("where", "--org=acme", "ab-13").err())
          .contains("127.0.0.1:1 cannot be read");
    }
  }

  @Test
  void anEpicSaysHowManyOfItsChangesAreLive() {
    assertThat(installation.output("where", "--org=umbrella", "PLAN-1"))
        .startsWith("issue PLAN-1 \"Pricing\": Its change is live since ")
        .contains("\nacme/shop#1 \"Round prices\": live in");
  }

  @Test
  void aServiceComesFirstWithItsPage() {
    assertThat(installation.output("where", "--org=umbrella", "ACME/shop"))
        .matches("service acme/shop: \\S*\\?page=delivery&org=umbrella&service=acme%2Fshop\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          * FROM v_review_queue                 | SELECT * FROM v_review_queue()
          org FROM v_review_queue               | SELECT * FROM v_review_queue()
          count() FROM v_dora                   | `to` = now())
          * FROM v_dora(team = 'a')             | `to` = now())
          * FROM v_dora(org = 'a', taem = 'b')  | it takes from, org, period, repo_id, service, team, to, tz
          e.payload FROM v_events e             | Read v_events_with_payloads, and add --payloads.
          payload FROM v_rejected_events        | Read v_rejected_events_with_payloads, and add --payloads.
          * FROM orders                         | your tables with their database.
          nope FROM v_dora(org = 'a')           | (UNKNOWN_IDENTIFIER)
          nope AS payload FROM v_events         | (UNKNOWN_IDENTIFIER)
          """)
  void aQuerysErrorIsShortAndEndsWithTheWayOutIfThereIsOne(String select, String end) {
    assertThat(installation.run("query", "SELECT " + select).err().strip())
        .endsWith(end)
        .hasSizeLessThan(400);
  }

  @Test
  void aQueryWithoutAStatementListsTheViewsAndTheUsersTables() {
    String list = installation.output("query");

    assertThat(list.replaceAll(" +", " "))
        .contains(
            "\nv_events Every event, once, without its payload\n",
            "\nv_dora(org = 'acme') The DORA",
            "\nv_review_queue() Pull requests",
            """
            migrated_own.daily Rollup of orders
            migrated_own.orders Typed table of events from custom-shop
            migrated_own.orders_current Current state of orders
            migrated_own.totals Derived table
            """)
        .doesNotContain("internal_", "typed_", ".inner");
    assertThat(list.lines().filter(line -> line.startsWith("v_")))
        .allMatch(line -> line.matches(".+  \\S.{10,}") && line.length() <= 100);
  }

  @Test
  void aDeliveryIsOneLine() {
    assertThat(installation.output("where", "--org=acme", "1"))
        .matches("delivery of github ping, received at 20\\S+Z: Stored once\\..*\n");
  }

  @Test
  void theJsonNamesNoPerson() {
    assertThat(installation.output("where", "--org=umbrella", "--json", "shop#1"))
        .contains("\"state\":\"live\"", "\"longest_wait\":{\"part\":\"pickup\"")
        .doesNotContain("ada\"", "bob");
  }

  @Test
  void anMcpClientGetsTheAnswersAndTheErrors() {
    ServerParameters server =
        ServerParameters.builder(Jvm.JAVA.toString())
            .args(
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                HooklineMain.class.getName(),
                "mcp",
                "--installation=" + installation.file())
            .build();
    var transport = new StdioClientTransport(server, new JacksonMcpJsonMapper(new ObjectMapper()));
    Duration timeout = Duration.ofMinutes(3);
    try (McpSyncClient client =
        McpClient.sync(transport).initializationTimeout(timeout).requestTimeout(timeout).build()) {
      assertThat(client.listTools().tools())
          .extracting(Tool::name)
          .containsExactly("dora", "findings", "where", "services", "review-queue");
      CallToolResult misspelt =
          client.callTool(CallToolRequest.builder("dora").arguments(Map.of("teem", "a")).build());
      assertThat(misspelt.isError()).isTrue();
      assertThat(misspelt.content().toString()).contains("did you mean team?");
      CallToolResult live =
          client.callTool(
              CallToolRequest.builder("where")
                  .arguments(Map.of("org", "umbrella", "q", "shop#1"))
                  .build());
      assertThat(live.content().toString()).contains("\"state\":\"live\"");
    }
  }

  @Test
  void theMcpServerExitsWhenItStopsReading() throws Exception {
    Process server =
        new ProcessBuilder(
                Jvm.JAVA.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                HooklineMain.class.getName(),
                "mcp")
            .start();
    try {
      server.outputWriter(UTF_8).append("not JSON\n").flush();
      assertThat(server.waitFor(3, TimeUnit.MINUTES)).isTrue();
      assertThat(server.getInputStream()).isEmpty();
    } finally {
      server.destroyForcibly();
    }
  }

  @Test
  void panelAndExplainPrintTheLeadTimeOfTheChangeAsJson() throws IOException {
    ObjectMapper json = new ObjectMapper();
    JsonNode panel =
        json.readTree(
            installation.output("panel", "dora", "--org=umbrella", "--from=2025-03-01", "--json"));
    JsonNode explanation =
        json.readTree(
            installation.output(
                "explain", "lead-time", "--org=umbrella", "--from=2025-03-01", "--json"));

    assertThat(panel.at("/rows/1/metric").asText()).isEqualTo("lead-time");
    assertThat(panel.at("/rows/1/value").asLong()).isEqualTo(51 * 3_600);
    assertThat(explanation.at("/rows/0/value").asLong()).isEqualTo(51 * 3_600);
  }

  @Test
  void withoutAMatchTheExitCodeIs1() {
    CommandRun run = installation.run("where", "--org=acme", "SHOP-1");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).startsWith("No issue SHOP-1 is known in acme");
  }

  @Test
  void invalidArgumentsAreNamed() {
    installation.assertFails(
        "WHAT must have 1 to 353 characters, not 354", "where", "--org=acme", "x".repeat(354));
    installation.assertFails("did you mean acme?", "where", "--org=acne", "x");
  }

  private static Instant hour(int hour) {
    return Instant.parse("2025-03-03T00:00:00Z").plus(Duration.ofHours(hour));
  }
}
