package dev.hookline.metrics.demo;

import static dev.hookline.standalone.system.RunningStack.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CommandRun;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.simulator.receiver.Receiver;
import dev.hookline.standalone.demo.AlertScenario;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.standalone.system.RunningStack;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.CondaProgram;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.opentest4j.TestAbortedException;

/** Tests the delivery metrics from the webhook to the number, on one local stack with an outbox. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MetricsStackIT {

  private static final Path HOME = Checkout.root().resolve("target/metrics-stack-it");

  @AutoClose private static Receiver receiver;
  @AutoClose private static GiteaServer gitea;
  private static String whyGiteaIsMissing;
  @AutoClose private static RunningStack stack;

  @BeforeAll
  static void start() throws Exception {
    FileTree.delete(HOME);
    Files.createDirectories(HOME);
    receiver = new Receiver();
    Map<String, String> environment = new HashMap<>();
    environment.put("HOOKLINE_ALERT_URL", receiver.url());
    environment.put("HOOKLINE_ALERT_NETWORK", "private");
    try {
      assumeTrue(Boolean.getBoolean("hookline.thorough"));
      Path program = new CondaProgram("gitea", "gitea", "1.25.5").findOrSkip();
      gitea = new GiteaServer(program, HOME.resolve("gitea.log"));
      gitea.createUsers();
      environment.putAll(GiteaChecks.environment(gitea));
    } catch (TestAbortedException e) {
      whyGiteaIsMissing = e.getMessage();
    }
    stack = RunningStack.start(HOME, environment);
    stack.awaitAllUp();
  }

  @Test
  @Order(1)
  void theDemoEndsWithItsCatalogTheLeadTimesAndCurrentFindings() throws IOException {
    // This test runs first, because the demo allows no other sender.
    Path installation = new StackDirectory(HOME).installationFile();
    CommandRun demo = stack.run("demo", "--installation=" + installation, "--events=600", "--json");

    assertThat(demo.exitCode()).as("%s", demo).isZero();
    assertThat(demo.json().at("/audit/fact_difference").asInt(-1)).isZero();
    assertThat(stack.run("catalog", "show", "acme").out()).contains("acme/storefront", "logistics");
    assertThat(
            stack.number(
                "SELECT max(computed_at) >= (SELECT max(received_at) FROM v_events) FROM findings"))
        .isOne();
    // The demo sends only the newest events, so a pull request that was opened earlier has no lead
    // time stages.
    JsonNode leadTime =
        stack
            .installation
            .analyst()
            .query(
                Sql.of(
                    """
                    SELECT avg(coding_seconds) AS coding, avg(pickup_seconds) AS pickup,
                      avg(review_seconds) AS review, avg(deploy_seconds) AS deploy, avg(lead_seconds) AS total
                    FROM v_changes
                    WHERE org = 'acme' AND counted AND coding_seconds IS NOT NULL AND deployed_at > now() - INTERVAL 4 WEEK"""))
            .at("/data/0");
    double parts = 0;
    for (String part : List.of("coding", "pickup", "review", "deploy")) {
      assertThat(leadTime.path(part).asDouble()).as(part).isPositive();
      parts += leadTime.path(part).asDouble();
    }
    assertThat(parts).isCloseTo(leadTime.path("total").asDouble(), within(1.0));
  }

  @Test
  @Order(2)
  void theTenQueriesRunOnTheDemo() throws IOException {
    QueryPageChecks page = new QueryPageChecks(stack);

    page.theFirstSixGiveTheNumbersOfThePage();
    page.namesLabelsEventsAndPayloadsAreThere();
    page.thePointsOfEachResolvedIssueCountOnce();
    page.theReadmeHasOneOfTheTen();
  }

  @Test
  @Order(3)
  void aFailedDeploymentSendsOneAlert() throws IOException {
    AlertScenario scenario = new MetricsDemo().alertScenario();
    String text = scenario.text() + " to production failed";
    for (Webhook webhook : scenario.webhooks()) {
      stack.deliver(webhook);
    }

    await("the alert")
        .untilAsserted(
            () ->
                assertThat(receiver.messages())
                    .filteredOn(message -> message.body().contains(text))
                    .hasSize(1));
    assertThat(stack.run("alerts", "test", "deployment-failed", "--since=1h").out())
        .containsOnlyOnce(text);
  }

  @Test
  @Order(4)
  void aDeployedChangeGetsItsLeadTime() throws IOException {
    for (Webhook webhook : deployedChange()) {
      stack.deliver(webhook);
    }

    stack.awaitRows(
        """
        SELECT coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, link_method
        FROM v_pull_requests WHERE repo_name = 'acme/till'
        """,
        "7200\t10800\t1800\t2100\t21900\tcommit");
  }

  @Test
  @Order(5)
  @Thorough
  void anImportThatIsKilledAndRestartedHasEachEventOnce() {
    try (FakeHistoryServer api = new FakeHistoryServer(Instant.now())) {
      SimulatedOrganisation acme = new SimulatedOrganisation("acme", 97, api::apply);
      SimulatedRepository repository = acme.repository("imported");
      User author = acme.user("imported");
      for (int i = 0; i < 40; i++) {
        repository.issue(author, api.now().minus(Duration.ofDays(10)), "Bug");
      }

      CommandRun second =
          stack.killAndRepeat(api, "/issues/21/events", "import", "github", "--org=acme");

      assertThat(second.toString()).contains("sent 20 events, 20 were there already");
    }
    stack.awaitRows(
        "SELECT count(), uniqExact(entity_id) FROM v_events WHERE repo_name = 'acme/imported'",
        "40\t40");
  }

  /**
   * The checks against a real Gitea. The providers' tests use deliveries recorded from the same
   * Gitea.
   */
  @Nested
  @Thorough
  class Gitea extends GiteaChecks {
    Gitea() {
      super(stack, gitea);
    }

    @BeforeAll
    static void skipWithoutGitea() {
      assumeTrue(gitea != null, whyGiteaIsMissing);
    }
  }

  /** Returns the webhooks of a change that was written, reviewed, merged and deployed yesterday. */
  private static List<Webhook> deployedChange() {
    String day = LocalDate.now(ZoneOffset.UTC).minusDays(1).toString();
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 99, webhooks::add);
    User ada = acme.user("ada");
    User bob = acme.user("bob");
    SimulatedRepository shop = acme.repository("till");
    SimulatedCommit commit = shop.commit(ada, at(day, "08:00"), "README");
    SimulatedPullRequest change = shop.draftPullRequest(ada, at(day, "09:00"), "fix", commit);
    change.readyForReview(ada, at(day, "10:00"));
    change.review(bob, at(day, "13:00"), "approved");
    change.merge(bob, at(day, "13:30"), MergeMethod.SQUASH);
    shop.deploy(at(day, "14:00"), "production", shop.head()).status(at(day, "14:05"), "success");
    return webhooks;
  }

  private static Instant at(String day, String time) {
    return Instant.parse(day + "T" + time + ":00Z");
  }
}
