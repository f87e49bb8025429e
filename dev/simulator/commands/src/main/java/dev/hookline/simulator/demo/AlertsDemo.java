package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.simulator.receiver.Receiver;
import dev.hookline.simulator.traffic.Polling;
import dev.hookline.simulator.traffic.WebhookClient;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.supervisor.Home;
import dev.hookline.standalone.supervisor.StackSettings;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Fails a deployment, and kills the worker at the worst moment: the receiver has the request, and
 * has not responded.
 */
public final class AlertsDemo implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String ORG = Demo.ORG;
  private static final String REPOSITORY = "checkout-demo";

  private static final String FAILED_STATUS =
      "SELECT 1 FROM deployment_statuses WHERE state = 'failure' AND repo_id = {repo:UInt64}";

  private final Receiver receiver;

  public AlertsDemo() throws IOException {
    receiver = new Receiver();
  }

  /** Runs the demo on a temporary stack and returns the exit code. */
  public static int run(CliContext original) throws IOException, InterruptedException {
    Path home = Files.createTempDirectory(Files.createDirectories(original.home()), "demo-alerts-");
    Files.setPosixFilePermissions(home, Files.getPosixFilePermissions(original.home()));
    try (AlertsDemo demo = new AlertsDemo()) {
      CliContext context =
          new CliContext(
              demo.environment(original.environment()),
              original.root(),
              original.dist(),
              home,
              original.out(),
              original.err());
      Terminal terminal = context.terminal(false);
      String verdict;
      try (Supervisor stack =
          Supervisor.start(context, context.root().resolve("conf/demo.yaml"), terminal)) {
        verdict = demo.play(stack.installation(), new Home(home), terminal);
      }
      FileTree.delete(home);
      terminal.print(verdict);
      return ExitCode.OK;
    }
  }

  /** Returns the environment of a stack that sends its alerts to the receiver. */
  public Map<String, String> environment(Map<String, String> original) {
    Map<String, String> variables = new HashMap<>(original);
    variables.put(StackSettings.WITH, StackSettings.OUTBOX);
    variables.put("HOOKLINE_ALERT_URL", receiver.url());
    variables.put("HOOKLINE_ALERT_NETWORK", "private");
    // The page Pipeline shows the texts of alerts only if people are visible.
    variables.putIfAbsent("HOOKLINE_PEOPLE", "visible");
    // A short timeout gives a short lease.
    variables.put("HOOKLINE_ALERT_TIMEOUT", "4s");
    return variables;
  }

  /**
   * Runs the demo on a running stack and returns the result line. Fails unless exactly one message
   * arrives.
   */
  public String play(Installation installation, Home home, Terminal terminal) {
    CountDownLatch killed = new CountDownLatch(1);
    receiver.respondWith(
        (request, response) ->
            !isOurs(request) || killed.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS) ? 200 : 503);
    terminal.print(
        "1. GitHub reports a failed production deployment, and delivers each webhook twice.");
    failDeployment(installation);
    Polling.await("the first request", TIMEOUT).until(() -> !ourRequests().isEmpty());
    ProcessHandle worker =
        home.state().orElseThrow().processes().stream()
            .filter(process -> process.name().equals("worker"))
            .findFirst()
            .flatMap(process -> ProcessHandle.of(process.pid()))
            .orElseThrow();
    worker.destroyForcibly();
    Polling.await("the end of the worker", TIMEOUT).until(() -> !worker.isAlive());
    killed.countDown();
    terminal.print(
        "2. The receiver has the request. Before it responds: kill -9 "
            + worker.pid()
            + ", the worker.");
    terminal.print(
        "3. A new worker runs the rule again, and takes the message over when its lease ends.");
    awaitSent(installation, terminal);
    List<Receiver.Received> messages =
        receiver.messages().stream().filter(AlertsDemo::isOurs).toList();
    terminal.print("4. The receiver ignores a repeated webhook-id, and shows:");
    messages.forEach(message -> terminal.print("     " + message.body()));
    if (messages.size() != 1) {
      throw HooklineException.checkFailed(
          messages.size() + " messages instead of 1; the logs are in " + home.logs());
    }
    return "Exactly one message, from %d requests with the same id."
        .formatted(ourRequests().size());
  }

  private List<Receiver.Received> ourRequests() {
    return receiver.requests().stream().filter(AlertsDemo::isOurs).toList();
  }

  private static boolean isOurs(Receiver.Received request) {
    return request.body().contains("The deployment of " + ORG + "/" + REPOSITORY);
  }

  private static void failDeployment(Installation installation) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation(ORG, 7, webhooks::add);
    SimulatedRepository repository = acme.repository(REPOSITORY);
    SimulatedCommit commit = repository.commit(acme.user("ada"), now.minusSeconds(600), "README");
    repository.deploy(now.minusSeconds(60), "production", commit.sha()).status(now, "failure");
    String secret = installation.webhookSecret(ORG, GitHubProvider.NAME, System.getenv());
    WebhookClient gateway = new WebhookClient(installation.gateway());
    for (Webhook webhook : Stream.concat(webhooks.stream(), webhooks.stream()).toList()) {
      OutgoingDelivery delivery = DemoWorkload.delivery(webhook);
      Polling.await("the gateway to accept " + delivery, TIMEOUT)
          .until(() -> gateway.send(delivery.request(secret)).join().isAcknowledged());
    }
    ClickHouseClient analyst = installation.analyst();
    Sql failedStatus = Sql.of(FAILED_STATUS).bind("repo", repository.id());
    Polling.await("the row of the deployment", TIMEOUT)
        .until(() -> !analyst.text(failedStatus, "TSV").isEmpty());
    Demo.awaitFacts(installation);
  }

  private void awaitSent(Installation installation, Terminal terminal) {
    UUID id = UUID.fromString(ourRequests().get(0).id());
    try (OutboxDatabase database = new OutboxDatabase(installation.outbox())) {
      OutboxAdmin outbox = new OutboxAdmin(database);
      Polling.await("all messages to be sent", TIMEOUT).until(() -> outbox.backlogs().isEmpty());
      for (JsonNode attempt :
          outbox.list(new OutboxAdmin.Selection(id, null, null, null), 1).get(0).path("history")) {
        terminal.print(
            "     attempt %s: %s"
                .formatted(attempt.path("result").asText(), attempt.path("detail").asText()));
      }
    }
  }

  @Override
  public void close() {
    receiver.close();
  }
}
