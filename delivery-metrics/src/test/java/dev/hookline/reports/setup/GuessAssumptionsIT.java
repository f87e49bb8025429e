package dev.hookline.reports.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.factstore.FactStore;
import dev.hookline.factstore.StoredCatalog;
import dev.hookline.model.Push;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.provider.Bodies;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.panel.WarningReader.Warning;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the assumptions about guesses. Each organisation in guesses.sql has one kind of guess,
 * which the suggested edits then correct.
 */
class GuessAssumptionsIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Instant NOW = Instant.parse("2026-10-31T00:00:00Z");
  private static final String FLUX_CASE =
      "delivery-metrics/src/test/resources/cases/flux-one-repository-for-all.json";
  private static final String LEAD_HOURS =
      "SELECT round(medianExact(lead_seconds) / 3600) FROM v_changes WHERE org = {org:String} AND counted";

  private static MigratedDatabase database;
  private static FactStore facts;

  @BeforeAll
  static void insertObjects() throws IOException {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    try (InputStream in = GuessAssumptionsIT.class.getResourceAsStream("guesses.sql")) {
      for (String insert : new String(in.readAllBytes(), UTF_8).split(";\n", 0)) {
        database.writer().text(insert, "TSV");
      }
    }
    Path file = Checkout.root().resolve(FLUX_CASE);
    EventLoader events = database.events();
    int id = 0;
    for (JsonNode delivery : YAML.readTree(file.toFile()).path("deliveries")) {
      EventIdentity identity =
          new EventIdentity("flux", delivery.path("source").asText(), "e" + id++);
      byte[] body = delivery.path("body").toString().getBytes(UTF_8);
      events.add(Bodies.normalize(identity, delivery.path("event").asText(), body, NOW));
    }
    events.flush();
    facts = new FactStore(database.writer());
    updateFacts();
  }

  @Test
  void aRobotThatAuthorsChangesLeavesTheLeadTime() throws IOException {
    assertThat(value("clone", LEAD_HOURS)).isEqualTo("0");
    assertThat(warnings("clone", "dora"))
        .containsExactly("An account that behaves like a robot made 25 changes.");
    assertThat(guesses("clone").readRobots().words())
        .extracting(Assumption::name)
        .containsExactly("git:SDK Tools");
    assertThat(Assumptions.read(database.analyst(), filter("clone"), PeopleVisibility.HIDDEN))
        .asString()
        .contains("1 account", "25 changes")
        .doesNotContainIgnoringCase("SDK Tools");

    follow("clone", "robots", "If it is a bot");

    assertThat(value("clone", LEAD_HOURS)).isEqualTo("20");
    assertThat(warnings("clone", "dora")).isEmpty();
    assertThat(guesses("clone").readRobots().words()).isEmpty();
  }

  @Test
  void aRobotThatAlwaysCommentsFirstLeavesTheReviewTime() throws IOException {
    String hours =
        "SELECT round(medianExact(pickup_seconds) / 3600) FROM v_pull_requests WHERE org = {org:String}";
    assertThat(warnings("robot", "pull-request-summary"))
        .containsExactly("An account that behaves like a robot gave 20 first reviews.");

    follow("robot", "robots", "If it is a bot");

    assertThat(value("robot", hours)).isEqualTo("46");
    assertThat(warnings("robot", "pull-request-summary")).isEmpty();
  }

  @Test
  void theSquashesOfACloneShowTheTimeFromTheirMerge() {
    assertThat(warnings("squash", "dora"))
        .singleElement()
        .asString()
        .contains("1 commit ", "From the merge to the deployment, the median is 5 h");
  }

  @Test
  void aQuickPersonIsNoRobot() throws IOException {
    assertThat(guesses("quick-team").readRobots().words()).as("the others are quick too").isEmpty();
    assertThat(guesses("few").readRobots().words()).as("19 first reviews").isEmpty();

    follow("person", "robots", "If it is a person");

    assertThat(warnings("person", "pull-request-summary")).isEmpty();
  }

  @Test
  void oneRepositoryOfManifestsGetsDeployedFrom() throws IOException {
    String deployments = "SELECT count() FROM v_deployments WHERE org = {org:String} AND counted";
    assertThat(value("flux", deployments)).isEqualTo("8");
    assertThat(warnings("flux", "dora"))
        .contains(
            "The commits of 8 deployments seem to belong to a repository of manifests, not to that of the code.")
        .anyMatch(text -> text.startsWith("For 8 deployments, it is a guess"))
        .noneMatch(text -> text.contains("token"));
    assertThat(
            new PanelReader(database.analyst(), PeopleVisibility.HIDDEN)
                .explain(Panels.explanations().get("deployment-frequency"), filter("flux"), "", 10)
                .table()
                .rows())
        .extracting(row -> row.get(2).text() + ", " + row.get(3).text())
        .containsOnly("yes, by a guess");

    follow("flux", "repositories", "If larkfield/fleet has its manifests");

    assertThat(value("flux", deployments)).isEqualTo("4");
    assertThat(value("flux", LEAD_HOURS)).isEqualTo("2");
    assertThat(warnings("flux", "dora")).isEmpty();
    assertThat(guesses("flux").readRepositories().words()).isEmpty();
  }

  @Test
  void aGuessedRepositoryIsShownUntilTheCatalogNamesOne() throws IOException {
    assertThat(warnings("argo", "dora"))
        .containsExactly("The repository of 1 deployment is a guess, and may hold only manifests.");

    follow("argo", "repositories", "If acme/fleet has its manifests");

    assertThat(value("argo", LEAD_HOURS)).isEqualTo("30");
    assertThat(warnings("argo", "dora")).isEmpty();
  }

  @Test
  void aReportedCommitOfAnotherRepositoryIsOfManifests() {
    assertThat(warnings("namesake", "dora"))
        .contains(
            "The commits of 1 deployment seem to belong to a repository of manifests, not to that of the code.")
        .noneMatch(text -> text.contains("token"));
    assertThat(guesses("namesake").readRepositories().words().get(0).edits())
        .singleElement()
        .asString()
        .contains("acme/orders", "acme/fleet", "apps/production/orders/");
  }

  @Test
  void theLimitsOfFluxAreShown() {
    assertThat(warnings("helm", "dora"))
        .containsExactly(
            "No commit is known for 2 deployments, so rollbacks are missed and each cluster counts as a separate deployment.",
            "The first event that Flux sends for a service counts as a deployment, so 1 deployment may be older than shown.");
  }

  @Test
  void aTruncatedPushIsShownUntilItsCommitsAreFetched() {
    assertThat(value("gitea", LEAD_HOURS)).isEqualTo("7");
    assertThat(warnings("gitea", "dora"))
        .contains("Gitea left out commits of 1 change, which a token lets Hookline fetch.");
    assertThat(guesses("gitea").readPushes().words())
        .extracting(Assumption::countText)
        .containsExactly("1 change");

    String fetch =
        """
        INSERT INTO commits (org, source, repo_id, event_id, position, sha, branch, is_new, pushed_at, authored_at)
        SELECT 'gitea', 'gitea', 1, concat({prefix:String}, 'topic'), number + 1, repeat(toString(number + 1), 40), 'topic', true,
            toDateTime('2026-10-05 08:00:00', 'UTC') AS at, at - if(number = 0, 71, 5) * 3600
        FROM numbers(6)
        """;
    database.writer().execute(Sql.of(fetch).bind("prefix", Push.FETCHED_COMMITS_PREFIX));
    updateFacts();

    assertThat(value("gitea", LEAD_HOURS)).isEqualTo("73");
    assertThat(warnings("gitea", "dora")).noneMatch(text -> text.contains("Gitea"));
    assertThat(guesses("gitea").readPushes().words()).isEmpty();
  }

  @Test
  void theTeamsTableNamesSharedDeploymentsUntilTheServiceHasATeam() throws IOException {
    assertThat(panel("teams", "teams").notes())
        .containsExactly(
            "1 deployment had changes of several teams, and counted only for the team with the most.");

    follow("teams", "owners", "If core owns it");

    assertThat(panel("teams", "teams").notes()).isEmpty();
    assertThat(value("teams", "SELECT teams[1] FROM v_deployments WHERE org = {org:String}"))
        .isEqualTo("core");
  }

  /**
   * Merges the edit with the given effect for each name in a list into the catalog, and applies the
   * catalog.
   */
  private static void follow(String org, String list, String effect) throws IOException {
    ObjectNode catalog =
        (ObjectNode) YAML.readTree(StoredCatalog.document(database.analyst(), org));
    List<Assumption> words = words(org, list);
    assertThat(words).isNotEmpty();
    for (Assumption word : words) {
      assertThat(word.edits()).extracting(CatalogEdit::effect).contains(effect);
      for (CatalogEdit edit : word.edits()) {
        if (edit.effect().equals(effect)) {
          YAML.readerForUpdating(catalog).readValue(edit.yaml());
        }
      }
    }
    catalog.remove("organisation");
    String insert =
        "INSERT INTO catalogs (org, document, version) SELECT {org:String}, {json:String}, 2";
    database.writer().execute(Sql.of(insert).bind("org", org).bind("json", catalog.toString()));
    updateFacts();
  }

  /** The tests share one store, because a new one would compute all organisations again. */
  private static void updateFacts() {
    facts.update();
    facts.updateLarge();
    assertThat(facts.failedScopes()).isZero();
  }

  private static List<Assumption> words(String org, String id) {
    return Assumptions.read(database.analyst(), filter(org), PeopleVisibility.VISIBLE)
        .lists()
        .stream()
        .filter(list -> list.id().equals(id))
        .flatMap(list -> list.words().stream())
        .toList();
  }

  /** Returns a reader for single lists, which is faster than reading the whole Setup page. */
  private static GuessAssumptions guesses(String org) {
    CatalogDocument empty = CatalogDocument.read(org, "{}");
    AssumptionSource source =
        new AssumptionSource(database.analyst(), filter(org), empty.catalog(), empty);
    return new GuessAssumptions(source, PeopleVisibility.VISIBLE);
  }

  private static String value(String org, String query) {
    return database.analyst().strings(Sql.of(query).bind("org", org)).get(0);
  }

  private static List<String> warnings(String org, String panel) {
    return new PanelReader(database.analyst(), PeopleVisibility.HIDDEN)
        .panelWithWarnings(Panels.all().get(panel), filter(org)).warnings().stream()
            .map(Warning::text)
            .toList();
  }

  private static ResultTable panel(String org, String name) {
    return new PanelReader(database.analyst(), PeopleVisibility.HIDDEN)
        .panel(Panels.all().get(name), filter(org));
  }

  private static PanelFilter filter(String org) {
    return PanelFilter.of(org, Instant.parse("2026-09-01T00:00:00Z"), NOW);
  }
}
