package dev.hookline.reports.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.panel.ExplanationResult;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.search.Search;
import dev.hookline.reports.search.SearchResult;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests guessed links with a change that two services ship. The deployment of cart reports its
 * commit, whereas that of web does not.
 */
class GuessedLinksIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String REMEDY = "the deployment must name its commit";
  private static final String CATALOG =
      """
      {"services": {"cart": {"repository": "acme/shop"}, "web": {"repository": "acme/shop"}},
       "corrections": [{"deployment": "web", "failed": "true", "why": "Fixed by a flag"}]}
      """;

  private static Instant now;
  private static ClickHouseClient analyst;
  private static TraceReader reader;
  private static SearchResult.Change change;

  @BeforeAll
  static void insertAndSearch() {
    now = Instant.now();
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
    SimulatedRepository shop = acme.repository("shop");
    User author = acme.user("ada");
    shop.push(author, hoursAgo(4), "main", shop.commit(author, hoursAgo(5), "a").message("Round"));
    String commit = ", \"commit\": \"" + shop.head() + "\"";
    webhooks.add(report("cart", hoursAgo(3), commit));
    List<Webhook> proven = new ArrayList<>(webhooks);
    proven.add(report("web", hoursAgo(2), commit));
    webhooks.add(report("web", hoursAgo(2), ""));
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    database
        .events()
        .addAll("lossy", withoutTheEventOfAMerge().stream())
        .addAll("acme", webhooks.stream())
        .addAll("proven", proven.stream())
        .flush();
    CatalogRows.insert(database.writer(), "acme", CATALOG);
    CatalogRows.insert(database.writer(), "proven", CATALOG);
    UnmergedFacts.update(database.writer());
    analyst = database.analyst();
    reader = new TraceReader(analyst, "acme", PeopleVisibility.VISIBLE, ZoneOffset.UTC, now);
    change = Search.find(analyst, "acme", "Round", ZoneOffset.UTC, now).changes().get(0);
  }

  @Test
  void aChangeNamesTheGuessOfItsSecondService() {
    TracePage page = reader.change(change.key()).orElseThrow();

    assertThat(change.summary()).startsWith("live in cart").endsWith("is a guess)");
    assertThat(change.guess()).contains(REMEDY);
    assertThat(change.probablyLive()).isTrue();
    assertThat(page.status().text()).isEqualTo("Probably live");
    assertThat(page.answer())
        .startsWith("Probably live in cart")
        .contains("Its deployment is a guess.", REMEDY);
  }

  @Test
  void aGuessThatWasDeletedIsGoneBeforeThePartsMerge() {
    TraceReader proven =
        new TraceReader(analyst, "proven", PeopleVisibility.VISIBLE, ZoneOffset.UTC, now);

    assertThat(proven.change(change.key()).orElseThrow().answer())
        .startsWith("Live in cart and web")
        .doesNotContain("guess");
  }

  @Test
  void aChangeNamesTheGuessOfItsMerge() {
    SearchResult.Change merged =
        Search.find(analyst, "lossy", "Squashed", ZoneOffset.UTC, now).changes().get(0);
    TracePage page =
        new TraceReader(analyst, "lossy", PeopleVisibility.VISIBLE, ZoneOffset.UTC, now)
            .change(merged.key())
            .orElseThrow();

    assertThat(merged.guess()).isEqualTo(GuessExplanations.ASSUMED_MERGE);
    assertThat(page.answer()).contains(GuessExplanations.ASSUMED_MERGE);
  }

  @Test
  void onlyTheGuessedDeploymentNamesTheGuess() {
    TracePage cart = reader.deployment(change.live().get(0).deploymentKey()).orElseThrow();
    TracePage web = reader.deployment(change.live().get(1).deploymentKey()).orElseThrow();

    assertThat(cart.answer()).contains("with 1 change").doesNotContain("guess");
    assertThat(web.answer()).contains("For 1 change, it is a guess", REMEDY);
    assertThat(web.toString()).contains("Probably deployed");
  }

  @Test
  void theLeadTimeOfAServiceMarksItsOwnGuesses() {
    ExplanationResult proven = explainLeadTime("cart");
    assertThat(proven.about() + proven.table()).doesNotContain("guess");
    ExplanationResult guessed = explainLeadTime("web");
    assertThat(guessed.about()).contains("what would prove it");
    assertThat(guessed.table().toJson().at("/rows/0/note").asText()).isEqualTo("by a guess");
  }

  @Test
  void theSlowestChangesMarkAGuess() {
    assertThat(rowsOf("slow-changes", "cart")).contains("Round").doesNotContain("guess");
    assertThat(rowsOf("slow-changes", "web")).contains("by a guess");
  }

  @Test
  void aSharedChangeFailsOnlyForTheServiceThatFailed() {
    assertThat(rowsOf("humans-and-agents", "cart")).contains("0 of 1");
    assertThat(rowsOf("humans-and-agents", "web")).contains("1 of 1");
  }

  private static List<Webhook> withoutTheEventOfAMerge() {
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
    SimulatedRepository shop = acme.repository("shop");
    User author = acme.user("ada");
    shop.pullRequest(
            author, hoursAgo(5), "topic", shop.commit(author, hoursAgo(6), "a").message("Squashed"))
        .merge(author, hoursAgo(4), MergeMethod.SQUASH);
    webhooks.removeIf(webhook -> new String(webhook.body(), UTF_8).contains("\"merged\":true"));
    webhooks.add(report("shop", hoursAgo(3), ", \"commit\": \"" + shop.head() + "\""));
    return webhooks;
  }

  private static String rowsOf(String panel, String service) {
    return new PanelReader(analyst, PeopleVisibility.VISIBLE)
        .panel(Panels.all().get(panel), filterFor(service))
        .rows()
        .toString();
  }

  private static PanelFilter filterFor(String service) {
    return PanelFilter.parse(
        Map.of("org", "acme", "service", service), new NameLookup(analyst), now);
  }

  private static ExplanationResult explainLeadTime(String service) {
    return new PanelReader(analyst, PeopleVisibility.VISIBLE)
        .explain(Panels.explanations().get("lead-time"), filterFor(service), "", 10);
  }

  private static Webhook report(String service, Instant at, String moreFields) {
    String body =
        "{\"id\": \"%s\", \"service\": \"%1$s\", \"repository\": \"acme/shop\", \"at\": \"%s\"%s}"
            .formatted(service, at, moreFields);
    return new Webhook("api", "deployment", service, at, body.getBytes(UTF_8));
  }

  private static Instant hoursAgo(int hours) {
    return now.minusSeconds(hours * 3_600L);
  }
}
