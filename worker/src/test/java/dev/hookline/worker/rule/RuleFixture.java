package dev.hookline.worker.rule;

import dev.hookline.config.Settings;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.worker.WorkerConfig;
import dev.hookline.worker.rule.RuleRunner.RuleStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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

  String clickHouseUrl = STACK.clickHouse().httpUrl();

  RuleFixture() throws IOException {}

  @BeforeAll
  static void migrate() {
    views = new EventViews(STACK.clickHouse());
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
