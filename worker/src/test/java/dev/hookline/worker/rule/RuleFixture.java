package dev.hookline.worker.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.alerts.AlertConfig;
import dev.hookline.alerts.DestinationConfig;
import dev.hookline.config.Settings;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.simulator.receiver.Receiver;
import dev.hookline.simulator.receiver.Receiver.Received;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.worker.WorkerConfig;
import dev.hookline.worker.rule.RuleRunner.RuleStatus;
import dev.hookline.worker.send.HttpDestination;
import dev.hookline.worker.send.MessageSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each test has an organisation of its own. The test of the whole stack runs the rules against the
 * real Flink.
 */
abstract class RuleFixture {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.POSTGRES, ServerType.KAFKA, ServerType.CLICKHOUSE);

  static final Path ROOT = Path.of(System.getProperty("hookline.root"));
  static final String VALID =
      """
      -- rule: mine
      -- to: team
      -- expire: 6h
      -- text: Look: {title}
      SELECT {org:String} AS subject,
          'c' AS cause,
          '<!channel> "$1" {org} @here' AS title
      """;

  static EventViews views;

  @TempDir Path directory;
  @AutoClose final TestOutbox table = new TestOutbox(STACK.postgres());

  @AutoClose
  final StubServer flink = new StubServer().stub("/jobs/overview", "{\"jobs\":[{\"jid\":\"j\"}]}");

  final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  final String org = UUID.randomUUID().toString();
  final List<Webhook> webhooks = new ArrayList<>();
  final SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
  final User ada = acme.user("ada");
  final SimulatedRepository shop = acme.repository("shop");

  @AutoClose final Receiver receiver = new Receiver();

  private int catalogVersion;
  private RuleRunner shippedRunner;
  private Map<String, String> runnerVariables;
  String clickHouseUrl = STACK.clickHouse().httpUrl();

  RuleFixture() throws IOException {}

  @BeforeAll
  static void migrate() {
    views = new EventViews(STACK.clickHouse());
  }

  /** The next {@link #deliver} starts a new runner, which remembers no earlier message. */
  @AfterEach
  void stopRunner() {
    if (shippedRunner != null) {
      shippedRunner.close();
      shippedRunner = null;
    }
  }

  Instant minutesAgo(int minutes) {
    return now.minus(Duration.ofMinutes(minutes));
  }

  void rule(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name + ".sql"), "-- org: " + org + "\n" + text);
  }

  void shipped(String... names) throws IOException {
    for (String name : names) {
      rule(name, Files.readString(ROOT.resolve("conf/rules/" + name + ".sql")));
    }
  }

  /** Returns the shipped rule about waiting reviews, with a clock that stands at a time. */
  static String reviewRuleAt(Instant time) throws IOException {
    return Files.readString(ROOT.resolve("conf/rules/review-waiting.sql"))
        .replace("now()", "toDateTime(" + time.getEpochSecond() + ")");
  }

  RuleRunner runner(String template) {
    return new RuleRunner(config(template), table.outbox);
  }

  WorkerConfig config(String template) {
    Map<String, ?> destination =
        Map.of("topic", "alerts", "template", template, "fields", Map.of("routing_key", "k"));
    return Settings.of(
        WorkerConfig.class,
        Map.of(
            "kafka",
            Map.of("bootstrapServers", STACK.kafka().bootstrapServers()),
            "clickhouse",
            Map.of(
                "url",
                clickHouseUrl,
                "database",
                MigratedDatabase.NAME,
                "analystPassword",
                STACK.clickHouse().analystPassword(),
                "queryTimeout",
                "1min"),
            "flink",
            flink.base().toString(),
            "rules",
            directory.toString(),
            "destinations",
            Map.of("team", destination, "archive", destination)));
  }

  /** Returns the settings with the shipped destinations, which read these variables. */
  WorkerConfig shippedConfig(Map<String, String> variables) {
    WorkerConfig base = config("slack");
    return new WorkerConfig(
        base.listen(),
        base.allowedHosts(),
        base.outbox(),
        base.kafka(),
        base.clickhouse(),
        base.backup(),
        base.erasure(),
        base.flink(),
        base.rules(),
        base.rulesInterval(),
        base.payloadRetention(),
        AlertConfig.load(ROOT.resolve("conf/worker.yaml"), variables).destinations(),
        base.audit(),
        base.reconcile(),
        base.connections(),
        base.imports());
  }

  /**
   * Runs the rules, sends their messages, and returns the requests that are new. As in a worker,
   * one runner serves all rounds, and other variables need a restart.
   */
  List<Received> deliver(Map<String, String> variables) throws InterruptedException {
    int known = receiver.requests().size();
    WorkerConfig config = shippedConfig(variables);
    if (shippedRunner == null || !variables.equals(runnerVariables)) {
      stopRunner();
      shippedRunner = new RuleRunner(config, table.outbox);
      runnerVariables = Map.copyOf(variables);
    }
    shippedRunner.runOnce();
    assertThat(shippedRunner.statuses()).allMatch(status -> status.state().matches("running|off"));
    for (String name : new TreeSet<>(table.rows("destination"))) {
      DestinationConfig settings = config.destinations().get(name);
      DestinationQueue queue = new DestinationQueue(table.database, name);
      try (MessageSender sender =
          new MessageSender(
              queue, settings, new HttpDestination(settings), (message, outcome) -> {})) {
        TestOutbox.eventually(
            () -> {
              sender.runOnce();
              assertThat(table.rows("destination, state"))
                  .doesNotContain(name + " pending", name + " sending");
            });
      }
    }
    return receiver.requests().stream().skip(known).toList();
  }

  /** Runs the rules, and pretends that they have been on for 8 days. */
  void turnOnLongAgo(Map<String, String> variables) throws InterruptedException {
    assertThat(deliver(variables)).isEmpty();
    table.database.update("UPDATE outbox_rule_starts SET started_at = now() - interval '8 days'");
  }

  /** Applies a catalog. The JSON may have single quotes. */
  void catalog(String json) {
    views.run(
        "INSERT INTO catalogs (org, document, version) SELECT '%s', '%s', %d"
            .formatted(org, json.replace('\'', '"'), ++catalogVersion));
    views.updateFacts();
  }

  /** Stores the new webhooks, and updates the facts. */
  void receive() {
    views.insert(org, webhooks);
    webhooks.clear();
    views.updateFacts();
  }

  /** Runs the rules as a new worker does. */
  List<String> run(String template) throws InterruptedException {
    try (RuleRunner runner = runner(template)) {
      runner.runOnce();
      return runner.statuses().stream()
          .filter(status -> !status.state().equals("running"))
          .map(RuleStatus::detail)
          .toList();
    }
  }
}
