package dev.hookline.reports.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.panel.WarningReader.Warning;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the Setup page's assumptions on an organisation that has a doubtful name of each kind (see
 * words.sql). The last test corrects them.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AssumptionsIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Instant NOW = Instant.parse("2026-03-31T00:00:00Z");
  private static final String WORKFLOW = "Deploy \"it\": {a, b} #1";
  private static final String CATALOG =
      """
      deployments: [{by: deployment_status}, {by: tag, pattern: "v*"}]
      production: [frankfurt]
      incidents: {types: [Incident, "!*"], window: 3d}
      bots: [builder]
      corrections: [{incident: OPS-99, caused_by: none, why: A typo}]
      """;

  private static MigratedDatabase database;
  private static ObjectNode catalog;
  private static int catalogVersion;

  @BeforeAll
  static void insertObjects() throws IOException {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    try (InputStream in = AssumptionsIT.class.getResourceAsStream("words.sql")) {
      for (String insert : new String(in.readAllBytes(), StandardCharsets.UTF_8).split(";\n", 0)) {
        database.writer().text(insert, "TSV");
      }
    }
    catalog = (ObjectNode) YAML.readTree(CATALOG);
    applyCatalog();
  }

  @Test
  @Order(1)
  void eachWordHasItsCountAndWhoDecidedAndDoubtfulWordsComeFirst() {
    Assumptions assumptions = read(PeopleVisibility.VISIBLE);

    assertThat(assumptions.unappliedCorrections())
        .singleElement()
        .asString()
        .contains("No incident has the id or key OPS-99");
    assertThat(summaries(assumptions))
        .containsExactly(
            "CHECK blue, 2 deployments, nobody",
            "CHECK pr-*, 2 deployments, nobody",
            "frankfurt, 3 deployments, catalog",
            "green, 1 deployment, provider",
            "staging, 1 deployment, default",
            "CHECK CI, job to-production, 2 successful runs, nobody",
            "CHECK " + WORKFLOW + ", 2 successful runs, nobody",
            // The tags of 2018 count, but they must not hide how the repository releases today.
            "CHECK tokio-*, 2 tags, nobody",
            "CHECK tokio-util-*, 1 tag, nobody",
            "deploy-*, 2 tags, nobody",
            "v*, 1 tag, catalog",
            "CHECK Storefront, 1 incident, nobody",
            "CHECK project OPS, 1 incident, nobody",
            "shop, 1 incident, default",
            "CHECK major, 2 alerts, nobody",
            "warning, 1 alert, default",
            "CHECK label type::outage, 1 issue, nobody",
            "Bug, 3 issues, catalog",
            "Incident, 1 issue, catalog",
            "CHECK Verworfen, 1 issue, nobody",
            "Done, 3 issues, default",
            "Duplicate, 1 issue, provider",
            "CHECK github:grace, 1 review, provider",
            "github:builder, 1 review, catalog",
            "github:jan-bot, 1 review, default");
  }

  @Test
  @Order(2)
  void hiddenPeopleAreOnlyCounted() {
    assertThat(read(PeopleVisibility.HIDDEN).toString())
        .contains("1 account")
        .doesNotContain("grace", "builder");
  }

  @Test
  @Order(2)
  void aBugIsDecidedByTheRuleThatMakesItOne() {
    database
        .writer()
        .text(
            "INSERT INTO issues (org, source, id, type, created_at) VALUES ('plain', 'jira', 1, 'Bug', '2026-03-30')",
            "TSV");
    PanelFilter filter = PanelFilter.of("plain", Instant.parse("2026-03-01T00:00:00Z"), NOW);

    assertThat(summaries(Assumptions.read(database.analyst(), filter, PeopleVisibility.HIDDEN)))
        .containsExactly("Bug, 1 issue, default");
  }

  @Test
  @Order(3)
  void aNumberSaysWhatCouldMakeItWrongForItsFilter() {
    assertThat(warnings("dora", ""))
        .satisfiesExactly(
            text ->
                assertThat(text).startsWith("4 deployments went to “blue”, “pr-812”, “pr-813”,"),
            text -> assertThat(text).startsWith("For 1 of 1 change (100 %)").contains("token"),
            text -> assertThat(text).startsWith("2 incidents"),
            text -> assertThat(text).startsWith("2 alerts had the severity “major”"));
    assertThat(warnings("dora", "acme/tokio"))
        .map(text -> text.substring(0, 8))
        .containsExactly("2 incide", "2 alerts");
    assertThat(warnings("pull-request-summary", ""))
        .singleElement()
        .asString()
        .contains("1 review by 1 account");
    assertThat(warnings("pull-request-summary", "acme/tokio")).isEmpty();
    assertThat(warnings("issue-summary", ""))
        .singleElement()
        .asString()
        .startsWith("1 issue ended as “Verworfen”, which");
    assertThat(warnings("issue-summary", "acme/tokio")).isEmpty();
  }

  @Test
  @Order(4)
  void eachEditGivesItsMeaningAndKeepsWhatCounted() throws IOException {
    follow("blue", "tokio-*", "Storefront", "Bug", "Verworfen", "github:grace", "github:builder");
    follow("green", WORKFLOW, "project OPS", "label type::outage", "github:jan-bot", "major");

    assertThat(summaries(read(PeopleVisibility.VISIBLE)))
        .contains(
            "blue, 2 deployments, catalog",
            "frankfurt, 3 deployments, catalog",
            "green, 1 deployment, catalog",
            WORKFLOW + ", 2 successful runs, catalog",
            "tokio-*, 2 tags, catalog",
            "tokio-util-*, 1 tag, nobody",
            "Storefront, 1 incident, catalog",
            "major, 2 alerts, catalog",
            "acme/shop, 1 incident, catalog",
            "project OPS, 4 incidents, catalog",
            "Verworfen, 1 issue, catalog")
        .noneMatch(summary -> summary.contains("github:"));
    String counted =
        """
        SELECT concat(repo_name, ' ', if(method = 'tag', deployment_id, environment)) AS name
        FROM v_deployments WHERE is_production GROUP BY name ORDER BY name
        """;
    assertThat(database.analyst().text(counted, "TSVRaw").lines().map(String::strip))
        .containsExactly(
            "acme/docs",
            "acme/shop blue",
            "acme/shop frankfurt",
            "acme/shop v1.0.0",
            "acme/tokio tokio-1.53.0",
            "acme/tokio tokio-1.53.1",
            "acme/tokio v0.1.0");
    assertThat(warnings("pull-request-summary", "")).isEmpty();
    assertThat(warnings("issue-summary", "")).isEmpty();
    assertThat(warnings("dora", "")).noneMatch(text -> text.matches(".*(blue|incident).*"));
  }

  @Test
  @Order(5)
  void withoutACatalogAnEditIsAWholeFile() {
    CatalogEditor editor = new CatalogEditor(CatalogDocument.read("acme", "{}"));

    assertThat(editor.prepend("", "incidents", "types", "Bug").yaml())
        .isEqualTo("organisation: acme\nincidents:\n  types: [Bug]");
  }

  @Test
  @Order(6)
  void dismissingALabelKeepsTheIncidentsThatHaveItToo() {
    CatalogEditor editor = new CatalogEditor(CatalogDocument.read("acme", "{}"));
    Patterns labels = Catalog.DEFAULT.incidents().labels();

    assertThat(editor.excludeLast("", "incidents", "labels", labels, "postmortem").yaml())
        .endsWith("labels: [incident, \"!postmortem\"]");
  }

  @Test
  @Order(7)
  void noEditRepeatsAnEntryOfTheCatalog() throws IOException {
    String services =
        """
        shop: {repository: acme/shop, environment: blue, aliases: [Storefront]}
        """;
    catalog.set("services", YAML.readTree(services));
    applyCatalog();

    assertThat(words(read(PeopleVisibility.VISIBLE)))
        .filteredOn(word -> List.of("blue", "Storefront").contains(word.name()))
        .hasSize(2)
        .allSatisfy(word -> assertThat(word.edits()).isEmpty());
  }

  /** Each of four deployments is followed by an alert. The last alert is never resolved. */
  @Test
  void theEditsForAlertsCorrectWhichDeploymentsFailed() throws IOException {
    String inserts =
        """
        INSERT INTO deployment_reports (org, source, id, service, environment, status, at)
        SELECT 'k8s', 'api', toString(number), 'orders', 'production', 'success', toDateTime('2026-03-01', 'UTC') + number * 86400 FROM numbers(1, 4);
        INSERT INTO service_alerts (org, source, id, fingerprint, severity, labels, started_at, resolved_at)
        SELECT 'k8s', 'alertmanager', toString(c1), toString(c1), 'critical', c2, toDateTime('2026-03-01 01:00:00', 'UTC') + c1 * 86400 AS at, if(c1 = 4, NULL, at + 60)
        FROM values((1, ['service=orders', 'cluster=blue']), (2, ['service=orders', 'alertname=DeadMansSwitch']),
          (3, ['job=kube-state-metrics', 'namespace=shop', 'deployment=orders']), (4, ['service=orders']));
        INSERT INTO normalized_events (org, source, action, payload_time, event_time) SELECT 'k8s', 'alertmanager', 'truncated', toDateTime('2026-03-02', 'UTC') AS at, at;
        INSERT INTO rejected_events (org, source, reason, received_at) SELECT 'k8s', 'alertmanager', 'unreadable_payload', toDateTime('2026-03-02', 'UTC');
        """;
    for (String insert : inserts.split(";\n", 0)) {
      database.writer().text(insert, "TSV");
    }
    UnmergedFacts.update(database.writer());
    PanelFilter filter = PanelFilter.of("k8s", Instant.parse("2026-03-01T00:00:00Z"), NOW);
    String failed =
        "SELECT deployment_id FROM v_deployments WHERE org = 'k8s' AND failed ORDER BY 1";
    assertThat(database.analyst().text(failed, "TSV").lines()).containsExactly("1", "2", "4");
    assertThat(warnings("dora", filter))
        .anyMatch(text -> text.contains("the affected service is not known"))
        .anyMatch(text -> text.startsWith("1 alert had the environment “blue”"))
        .anyMatch(text -> text.startsWith("1 alert had the name “DeadMansSwitch”"))
        .anyMatch(text -> text.startsWith("1 incident from alerts got no resolved notification"))
        .anyMatch(text -> text.startsWith("Some alerts are missing from 2 notifications"));

    ObjectNode edited = YAML.createObjectNode();
    for (Assumption word :
        words(Assumptions.read(database.analyst(), filter, PeopleVisibility.HIDDEN))) {
      if (word.doubtful()
          && List.of("blue", "DeadMansSwitch", "kube-state-metrics").contains(word.name())) {
        assertThat(word.edits()).noneMatch(edit -> edit.yaml().contains("aliases"));
        YAML.readerForUpdating(edited).readValue(word.edits().get(0).yaml());
      }
    }
    CatalogRows.insert(database.writer(), "k8s", edited.toString());
    UnmergedFacts.update(database.writer());

    assertThat(database.analyst().text(failed, "TSV").lines()).containsExactly("3", "4");
    assertThat(warnings("dora", filter))
        .noneMatch(text -> text.matches(".*(classifies|affected service).*"));
  }

  /**
   * Each account is active for the given number of hours from the given UTC hour, on Sunday to
   * Thursday.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          office | 6 | 4  | 8  | {days: [mon, tue, wed, thu, sun], from: "09:30", to: "17:30", timezone: Asia/Kolkata}
          night  | 6 | 16 | 8  | {days: [mon, tue, wed, thu, sun], from: "21:30", to: "05:30", timezone: Asia/Kolkata}
          global | 6 | 0  | 20 |
          tiny   | 2 | 4  | 8  |
          """)
  void suggestsWorkingHoursOnlyIfTheActivityShowsThem(
      String org, int accounts, int start, int length, String expected) {
    String insert =
        """
        INSERT INTO employee_metrics_hourly (org, source, person_id, hour, events, version)
        SELECT {org:String}, 'github', toString(p.number), toDateTime('2026-02-01', 'UTC') + 3600 * h.number AS hour, 1, 1
        FROM numbers(24 * 42) AS h, numbers({accounts:UInt8}) AS p
        WHERE toDayOfWeek(hour) NOT IN (5, 6) AND toHour(hour) - {start:UInt8} BETWEEN 0 AND {length:UInt8} - 1
        """;
    Map<String, Object> values =
        Map.of("org", org, "accounts", accounts, "start", start, "length", length);
    database.writer().execute(Sql.of(insert).bindAll(values));
    CatalogRows.insert(database.writer(), org, "{\"timezone\": \"Asia/Kolkata\"}");
    PanelFilter filter = PanelFilter.of(org, Instant.parse("2026-01-01T00:00:00Z"), NOW);

    assertThat(words(Assumptions.read(database.analyst(), filter, PeopleVisibility.HIDDEN)))
        .extracting(word -> word.edits().get(0).yaml())
        .isEqualTo(expected == null ? List.of() : List.of("working_hours: " + expected));
  }

  /**
   * Merges the first suggested edit for each name into the catalog, following its instruction, and
   * applies the catalog.
   */
  private static void follow(String... names) throws IOException {
    List<Assumption> words = words(read(PeopleVisibility.VISIBLE));
    for (String name : names) {
      CatalogEdit edit =
          words.stream()
              .filter(word -> word.name().equals(name))
              .findFirst()
              .orElseThrow()
              .edits()
              .get(0);
      JsonNode lines = YAML.readTree(edit.yaml());
      Matcher section = Pattern.compile("^Under '(\\w+)'").matcher(edit.instruction());
      JsonNode target = section.find() ? catalog.get(section.group(1)) : catalog;
      if (target instanceof ArrayNode rules) {
        rules.addAll((ArrayNode) lines);
      } else {
        assertThat(target.has(lines.fieldNames().next()))
            .isEqualTo(edit.instruction().contains("replace"));
        ((ObjectNode) target).setAll((ObjectNode) lines);
      }
    }
    applyCatalog();
  }

  private static void applyCatalog() {
    ClickHouseClient writer = database.writer();
    writer.execute(
        Sql.of(
                "INSERT INTO catalogs (org, document, version) SELECT 'acme', {json:String}, {version:UInt64}")
            .bind("json", catalog.toString())
            .bind("version", ++catalogVersion));
    UnmergedFacts.update(writer);
  }

  private static Assumptions read(PeopleVisibility people) {
    return Assumptions.read(database.analyst(), filter(""), people);
  }

  private static List<Assumption> words(Assumptions assumptions) {
    return assumptions.lists().stream().flatMap(list -> list.words().stream()).toList();
  }

  private static List<String> summaries(Assumptions assumptions) {
    return words(assumptions).stream()
        .map(
            word ->
                (word.doubtful() ? "CHECK " : "")
                    + String.join(", ", word.name(), word.countText(), word.decidedBy()))
        .toList();
  }

  private static List<String> warnings(String panel, String repository) {
    return warnings(panel, filter(repository));
  }

  private static List<String> warnings(String panel, PanelFilter filter) {
    return new PanelReader(database.analyst(), PeopleVisibility.HIDDEN)
        .panelWithWarnings(Panels.all().get(panel), filter).warnings().stream()
            .map(Warning::text)
            .toList();
  }

  private static PanelFilter filter(String repository) {
    Map<String, String> values = Map.of("org", "acme", "repo", repository);
    return PanelFilter.parse(values, new NameLookup(database.analyst()), NOW);
  }
}
