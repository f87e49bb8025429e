package dev.hookline.reports.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.correction.CorrectionCheck;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.search.Search;
import dev.hookline.reports.search.SearchResult;
import dev.hookline.reports.setup.CatalogDocument;
import dev.hookline.reports.testing.TraceHistory;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the content of the pages of changes, deployments and incidents, using {@link TraceHistory}.
 */
class TraceReaderIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static Instant now;
  private static ClickHouseClient analyst;
  private static TraceReader reader;

  /** The page of each pull request of acme/shop, from number 1. */
  private static List<TracePage> pages;

  @BeforeAll
  static void insertAndRead() {
    now = Instant.now();
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    TraceHistory.addTo(database);
    database.events().addAll("undone", rollback()).addAll("returned", returns()).flush();
    UnmergedFacts.update(database.writer());
    analyst = database.analyst();
    reader = reader(TraceHistory.ORG, PeopleVisibility.VISIBLE);
    pages =
        IntStream.rangeClosed(1, 6)
            .mapToObj(number -> reader.change(key(number)).orElseThrow())
            .toList();
  }

  /**
   * Returns deployments in which commit b causes an incident that is resolved only after the
   * rollback to commit a.
   */
  private static Stream<Webhook> rollback() {
    String fields = "'repository': 'acme/shop', 'commit': '%s', 'at': '2026-03-02T%s:00Z'";
    return Stream.of(
        report("deployment", "1", fields.formatted("a".repeat(40), "09:00")),
        report("deployment", "2", fields.formatted("b".repeat(40), "10:00")),
        report(
            "incident",
            "3",
            "'opened_at': '2026-03-02T10:30:00Z', 'resolved_at': '2026-03-02T12:00:00Z'"),
        report("deployment", "4", fields.formatted("a".repeat(40), "11:00")));
  }

  /**
   * Returns a repository for each order in which commits are deployed, one an hour from 10:00. The
   * commits a to e follow each other on main, h is a hotfix of a, and a capital letter goes to a
   * second environment. The change is c.
   */
  private static Stream<Webhook> returns() {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
    User ada = acme.user("ada");
    Instant day = Instant.parse("2026-03-02T00:00:00Z");
    for (String order :
        List.of(
            "acade",
            "acac",
            "acaade",
            "acdade",
            "acdcde",
            "acbde",
            "acahde",
            "acadae",
            "aAcCade",
            "aAcCaADe")) {
      SimulatedRepository repository = acme.repository("r" + webhooks.size());
      Map<Character, String> shas = new HashMap<>();
      Instant at = day;
      for (char name : "ahbcde".toCharArray()) {
        at = at.plusSeconds(3_600);
        SimulatedCommit commit =
            repository.commit(ada, at, "a").message(name == 'c' ? order + " ships" : "Other");
        repository.push(ada, at, name == 'h' ? "hotfix/a" : "main", commit);
        shas.put(name, commit.sha());
      }
      for (int i = 0; i < order.length(); i++) {
        char name = order.charAt(i);
        at = day.plusSeconds((10 + i) * 3_600L);
        String environment = Character.isUpperCase(name) ? "prod-us" : "prod-eu";
        repository
            .deploy(at, environment, shas.get(Character.toLowerCase(name)))
            .status(at, "success");
      }
    }
    return webhooks.stream();
  }

  @ParameterizedTest
  @CsvSource({
    "acade, 13:00, true",
    "acac, 13:00, true",
    "acaade, 14:00, true",
    "acdade, 14:00, true",
    "acdcde, 11:00, false",
    "acbde, 13:00, true",
    "acahde, 14:00, true",
    "acadae, 15:00, true",
    "aAcCade, 12:00, false",
    "aAcCaADe, 16:00, true"
  })
  void aChangeIsLiveSinceItReturnedAfterARollback(String order, String since, boolean returned) {
    SearchResult.Change found =
        Search.find(analyst, "returned", order + " ships", ZoneOffset.UTC, now).changes().stream()
            .filter(change -> change.title().startsWith(order + " "))
            .findFirst()
            .orElseThrow();
    TracePage page = reader("returned", PeopleVisibility.HIDDEN).change(found.key()).orElseThrow();

    assertThat(page.answer()).containsPattern("^Live in \\S+ since [^;]*" + since);
    assertThat(found.since()).contains("T" + since);
    assertThat(page.timeline().steps())
        .filteredOn(step -> step.label().text().startsWith("Deployed again"))
        .extracting(step -> step.label().link())
        .isEqualTo(
            returned ? List.of("deployment:" + found.live().get(0).deploymentKey()) : List.of());
  }

  private static Webhook report(String type, String id, String fields) {
    String body = "{'id': '%s', 'service': 'web', %s}".formatted(id, fields).replace('\'', '"');
    return new Webhook(
        "api", type, id, Instant.parse("2026-03-03T00:00:00Z"), body.getBytes(UTF_8));
  }

  @Test
  void anIncidentDoesNotHideTheRollbackAfterIt() {
    PanelFilter filter =
        PanelFilter.of(
            "undone", Instant.parse("2026-03-01T00:00:00Z"), Instant.parse("2026-04-01T00:00:00Z"));
    JsonNode row =
        new PanelReader(analyst, PeopleVisibility.HIDDEN)
            .panel(Panels.all().get("failed-deployments"), filter)
            .toJson()
            .at("/rows/0");
    String key = row.get("link").asText().substring("deployment:".length());
    TracePage page = reader("undone", PeopleVisibility.HIDDEN).deployment(key).orElseThrow();

    assertThat(row.get("followed_by").asText()).isEqualTo("incident and rollback");
    assertThat(page.answer())
        .contains("had an incident and was rolled back, and recovered after 1 h");
    assertThat(steps(page))
        .containsSubsequence("Incident opened", "Rolled back web", "Incident resolved");
  }

  @Test
  void aChangeSaysWhetherItIsLiveAndListsItsSteps() {
    TracePage page = pages.get(0);

    assertThat(page.answer())
        .matches(
            "Live in cart and web since Wed .*, 09:00; it waited longest for the first review, 6 d \\(96 working h\\)\\.");
    assertThat(steps(page))
        .containsSubsequence(
            "SHOP-1 in progress",
            "First commit",
            "Run of tests failed after 6 min",
            "Ready for review",
            "Approved by secret-reviewer",
            "Merged",
            "Deployed to cart production",
            "Deployed to web production",
            "Incident opened Totals are off by one cent",
            "SHOP-1 resolved");
    assertThat(properties(page))
        .contains("Counted")
        .anyMatch(text -> text.startsWith("Assisted by Claude"));
  }

  @Test
  void timesAndWeekendsAreInTheReadersZone() {
    ZoneId tokyo = ZoneId.of("Asia/Tokyo");
    TracePage page =
        new TraceReader(analyst, TraceHistory.ORG, PeopleVisibility.HIDDEN, tokyo, now)
            .change(key(1))
            .orElseThrow();

    assertThat(page.answer()).contains("18:00");
    assertThat(page.timeline().weekends().get(0).from())
        .isLessThan(pages.get(0).timeline().weekends().get(0).from());
  }

  @Test
  void aChangeThatIsNotLiveSaysWhy() {
    assertThat(pages.get(1).answer()).startsWith("Not live: reverted on Thu ");
    assertThat(steps(pages.get(1))).contains("Reverted by acme/shop#3");
    assertThat(pages.get(3).answer())
        .contains("Live in cart ", "but not yet in web")
        .matches(".*for the deployment of web, .* so far\\.");
    assertThat(pages.get(5).answer()).startsWith("Not live: closed without a merge");
    assertThat(properties(pages.get(5))).contains("Not counted: closed without a merge");
  }

  @Test
  void manyReviewsAndTimesOutOfOrderAreNamed() {
    TimelineBuilder.Drawing timeline = pages.get(4).timeline();

    assertThat(timeline.steps()).hasSizeLessThan(25);
    assertThat(timeline.lanes())
        .filteredOn(lane -> lane.kind().equals("reviews"))
        .flatExtracting(TimelineBuilder.Lane::bars)
        .hasSize(200);
    assertThat(timeline.notes())
        .contains(
            "The steps leave out 190 of 200 reviews.", "The steps leave out 190 of 200 CI runs.")
        .anyMatch(note -> note.startsWith("The first commit is dated after"));
  }

  @Test
  void aDeploymentItsChangeAndItsIncidentSayThatTheirLinkIsAGuess() {
    TracePage deployment = reader.deployment(keyOfStep("Deployed to web")).orElseThrow();
    TracePage incident = reader.incident(keyOfStep("Incident opened")).orElseThrow();

    assertThat(deployment.answer())
        .endsWith(
            "with 1 change; it had an incident, and recovered after 3 h."
                + " The incident names no deployment, so this one is only its likely cause.");
    assertThat(items(deployment).map(TracePage.Item::name))
        .containsExactly("acme/shop#1", "Incident", "Previous");
    assertThat(incident.answer())
        .isEqualTo(
            "Resolved after 2 h 20 min; the likely cause is the deployment of web 40 min before it.");
    assertThat(incident.toString()).contains("Found by time", "3 h from the deployment");
    assertThat(pages.get(0).timeline().notes()).anyMatch(note -> note.contains("likely cause"));
    assertThat(pages.get(5).timeline().notes()).noneMatch(note -> note.contains("likely cause"));
  }

  @Test
  void eachOfferedLineNamesExactlyOneRow(@TempDir Path directory) throws IOException {
    List<String> lines =
        Stream.of(
                reader.deployment(keyOfStep("Deployed to web")),
                reader.incident(keyOfStep("Incident opened")))
            .flatMap(page -> page.orElseThrow().corrections().stream())
            .map(TracePage.Offer::line)
            .toList();
    Path file = directory.resolve("catalog.yaml");
    List<Catalog> catalogs = new ArrayList<>();
    for (String line : lines) {
      Files.writeString(file, "organisation: a\ncorrections:\n" + line);
      catalogs.add(CatalogDocument.load(file).catalog());
    }
    CorrectionCheck check = new CorrectionCheck(analyst, TraceHistory.ORG);

    assertThat(lines).hasSize(4);
    assertThat(catalogs)
        .flatExtracting(catalog -> check.problems(catalog, /* isApplied= */ false))
        .extracting(CorrectionCheck.Problem::problem)
        .as("only the line in which the user fills in the cause")
        .containsExactly("No deployment has the id <id>. The page of a deployment shows its id.");
    assertThat(check.problems(catalogs.get(0)).get(0).problem())
        .startsWith("The metrics do not reflect this correction");
  }

  @Test
  void theFirstDeploymentLeadsToItsDirectCommit() {
    TracePage second = reader.deployment(keyOfStep("Deployed to cart")).orElseThrow();
    TracePage first = reader.deployment(keyOfItem(second, "Previous")).orElseThrow();
    TracePage commit = reader.change(keyOfItem(first, "acme/shop@")).orElseThrow();

    assertThat(first.answer()).startsWith("Deployed on Mon");
    assertThat(items(first).map(TracePage.Item::name)).contains("Next").doesNotContain("Previous");
    assertThat(steps(commit)).startsWith("Commit written", "Pushed");
  }

  @Test
  void theSearchAndThePageNameTheSameStateAndLongestWait() {
    List<SearchResult.Change> found =
        Search.find(analyst, TraceHistory.ORG, "e", ZoneOffset.UTC, now).changes();

    for (TracePage page : pages) {
      SearchResult.Change change =
          found.stream().filter(match -> match.name().equals(page.name())).findAny().orElseThrow();
      assertThat(change.state().tag()).isEqualTo(page.status());
      assertThat(page.timeline().lanes())
          .filteredOn(TimelineBuilder.Lane::longest)
          .extracting(lane -> lane.value().replace(" so far", ""))
          .containsExactly(Numbers.duration((double) change.longestWait().seconds()));
    }
  }

  @Test
  void codingIsNoWait() {
    assertThat(pages.get(1).answer()).endsWith("longest for the deployment of cart, 40 min.");
  }

  @Test
  void theViewOfEachServicesChangesGivesTheLeadTimeOfThePage() {
    String median =
        """
        SELECT quantileExactInclusive(0.5)(lead_seconds) AS median FROM v_service_changes
        WHERE org = {org:String} AND service = {service:String} AND counted
          AND deployed_at >= {from:DateTime64(3, 'UTC')} AND deployed_at < {to:DateTime64(3, 'UTC')}
        """;
    List<Double> medians = new ArrayList<>();
    for (String service : List.of("cart", "web")) {
      Map<String, String> parameters = Map.of("org", TraceHistory.ORG, "service", service);
      PanelFilter filter = PanelFilter.parse(parameters, new NameLookup(analyst), now);
      JsonNode page =
          new PanelReader(analyst, PeopleVisibility.HIDDEN)
              .panel(Panels.all().get("dora"), filter)
              .toJson();
      double fromView = analyst.query(filter.bind(median)).at("/data/0/median").asDouble();
      assertThat(fromView).isPositive().isEqualTo(page.at("/rows/1/value").asDouble());
      medians.add(fromView);
    }
    assertThat(medians).doesNotHaveDuplicates();
  }

  @Test
  void aTicketHasItsStatusesAndItsChanges() {
    TracePage page = reader.issue("SHOP-1").orElseThrow();

    assertThat(page.answer()).isEqualTo("1 of its 2 changes is fully live, and 1 partly.");
    assertThat(page.timeline().lanes())
        .map(lane -> lane.label().text() + " " + lane.value().replaceFirst(".* so far", "so far"))
        .containsExactly(
            "To Do 365 d 23 h",
            "In Progress 8 d 6 h",
            "acme/shop#1 6 d 23 h",
            "acme/shop#4 so far");
    assertThat(steps(page))
        .containsExactly(
            "Ticket created",
            "Status: In Progress",
            "acme/shop#1 merged",
            "Deployed to cart acme/shop#1",
            "Deployed to web acme/shop#1",
            "Status: Done",
            "acme/shop#4 merged",
            "Deployed to cart acme/shop#4");
    assertThat(reader.issue("SHOP-3").orElseThrow().answer())
        .isEqualTo("No pull request or commit names it.");
  }

  @Test
  void anEpicWithoutEventsHasTheChangesOfItsTickets() {
    TracePage page = reader.issue("PLAN-1").orElseThrow();

    assertThat(page.title()).isEqualTo("Speed");
    assertThat(page.answer())
        .startsWith("Its change was reverted.")
        .endsWith("No event of the ticket itself is known.");
    assertThat(items(page))
        .map(TracePage.Item::name)
        .containsExactly("acme/shop#2", "acme/shop#3", "SHOP-2");
  }

  @Test
  void hiddenPeopleAreOnNoPageAndInNoSearchResult() {
    TraceReader hidden = reader(TraceHistory.ORG, PeopleVisibility.HIDDEN);
    List<Object> results =
        List.of(
            hidden.change(key(1)).orElseThrow(),
            hidden.issue("SHOP-1").orElseThrow(),
            hidden.deployment(keyOfStep("Deployed to web")).orElseThrow(),
            hidden.incident(keyOfStep("Incident opened")).orElseThrow(),
            Search.find(analyst, TraceHistory.ORG, "SHOP-1", ZoneOffset.UTC, now));

    assertThat(pages.get(0).toString()).contains("secret-author", "secret-reviewer");
    assertThat(results.toString()).contains("Approved", "Round prices").doesNotContain("secret-");
  }

  @Test
  void anUnknownKeyOrAKeyOfAnotherOrganisationHasNoPage() {
    assertThat(reader.change("'\\\0")).isEmpty();
    assertThat(reader.deployment("'\\\0")).isEmpty();
    assertThat(reader.incident("'\\\0")).isEmpty();
    assertThat(reader.issue("'\\\0")).isEmpty();
    assertThat(reader("other", PeopleVisibility.VISIBLE).issue("SHOP-1")).isEmpty();
    assertThat(reader("other", PeopleVisibility.VISIBLE).change(key(1))).isEmpty();
  }

  private static TraceReader reader(String org, PeopleVisibility people) {
    return new TraceReader(analyst, org, people, ZoneOffset.UTC, now);
  }

  private static String key(int number) {
    return TraceHistory.changeKey(analyst, number);
  }

  /** Returns the key that a step of pull request 1 links to. */
  private static String keyOfStep(String text) {
    return pages.get(0).timeline().steps().stream()
        .filter(step -> step.label().text().equals(text))
        .map(step -> step.label().link().split(":", 2)[1])
        .findFirst()
        .orElseThrow();
  }

  private static String keyOfItem(TracePage page, String name) {
    return items(page)
        .filter(item -> item.name().startsWith(name))
        .map(item -> item.link().split(":", 2)[1])
        .findFirst()
        .orElseThrow();
  }

  private static Stream<TracePage.Item> items(TracePage page) {
    return page.sections().stream().flatMap(section -> section.items().stream());
  }

  private static Stream<String> steps(TracePage page) {
    return page.timeline().steps().stream()
        .map(step -> (step.label().text() + " " + step.label().detail()).strip());
  }

  private static Stream<String> properties(TracePage page) {
    return page.properties().stream()
        .flatMap(property -> property.values().stream())
        .map(TracePage.Text::text);
  }
}
