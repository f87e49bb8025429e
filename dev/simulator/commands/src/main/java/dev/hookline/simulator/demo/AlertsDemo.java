package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.schema.RefreshableViews;
import dev.hookline.simulator.organisation.Commit;
import dev.hookline.simulator.organisation.Organisation;
import dev.hookline.simulator.organisation.Repository;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.simulator.receiver.Receiver;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.process.BoundedWait;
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
 * has not answered.
 */
public final class AlertsDemo implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String ORG = "acme";
  private static final String REPOSITORY = "checkout-demo";

  private final Receiver receiver;

  /** Starts the receiver. */
  public AlertsDemo() throws IOException {
    receiver = new Receiver();
  }

  /** Runs it on an empty stack of its own, which it stops and removes. Returns the exit code. */
  public static int run(CliContext given) throws IOException, InterruptedException {
    Path home = Files.createTempDirectory(Files.createDirectories(given.home()), "demo-alerts-");
    Files.setPosixFilePermissions(home, Files.getPosixFilePermissions(given.home()));
    try (AlertsDemo demo = new AlertsDemo()) {
      CliContext context =
          new CliContext(
              demo.environment(given.environment()),
              given.root(),
              given.dist(),
              home,
              given.out(),
              given.err());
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

  /** The variables of a stack that sends its alerts to the receiver. */
  public Map<String, String> environment(Map<String, String> given) {
    Map<String, String> variables = new HashMap<>(given);
    variables.put(StackSettings.WITH, StackSettings.OUTBOX);
    variables.put("HOOKLINE_ALERT_URL", receiver.url());
    variables.put("HOOKLINE_ALERT_NETWORK", "private");
    // for a short lease
    variables.put("HOOKLINE_ALERT_TIMEOUT", "4s");
    return variables;
  }

  /**
   * Plays it on a running stack.
   *
   * @return the result as a sentence
   * @throws HooklineException unless there is exactly one message
   */
  public String play(Installation target, Home home, Terminal terminal) {
    CountDownLatch killed = new CountDownLatch(1);
    receiver.respondWith(
        (request, answer) ->
            !isOurs(request) || killed.await(LIMIT.toSeconds(), TimeUnit.SECONDS) ? 200 : 503);
    terminal.print(
        "1. GitHub reports a failed production deployment, and delivers each webhook twice.");
    failDeployment(target);
    BoundedWait.until(
        "the first request",
        LIMIT,
        () -> receiver.requests().stream().anyMatch(AlertsDemo::isOurs));
    ProcessHandle worker =
        home.state().orElseThrow().processes().stream()
            .filter(process -> process.name().equals("worker"))
            .findFirst()
            .flatMap(process -> ProcessHandle.of(process.pid()))
            .orElseThrow();
    worker.destroyForcibly();
    BoundedWait.until("the end of the worker", LIMIT, () -> !worker.isAlive());
    killed.countDown();
    terminal.print(
        "2. The receiver has the request. Before it answers: kill -9 "
            + worker.pid()
            + ", the worker.");
    terminal.print(
        "3. A new worker runs the rule again, and takes the message over when its lease ends.");
    awaitSent(target, terminal);
    List<Receiver.Received> messages =
        receiver.messages().stream().filter(AlertsDemo::isOurs).toList();
    terminal.print("4. The receiver drops a webhook-id that it knows. It shows:");
    messages.forEach(message -> terminal.print("     " + message.body()));
    if (messages.size() != 1) {
      throw HooklineException.checkFailed(
          messages.size() + " messages instead of 1; the logs are in " + home.logs());
    }
    return "Exactly one message, from %d requests with the same id."
        .formatted(receiver.requests().stream().filter(AlertsDemo::isOurs).count());
  }

  private static boolean isOurs(Receiver.Received request) {
    return request.body().contains("The deployment of " + ORG + "/" + REPOSITORY);
  }

  private static void failDeployment(Installation target) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<Webhook> webhooks = new ArrayList<>();
    Organisation acme = new Organisation(ORG, 7, webhooks::add);
    Repository repository = acme.repository(REPOSITORY);
    Commit commit = repository.commit(acme.user("ada"), now.minusSeconds(600), "README");
    repository.deploy(now.minusSeconds(60), "production", commit.sha()).status(now, "failure");
    String secret = target.webhookSecret(ORG, GitHubProvider.NAME, System.getenv());
    WebhookClient gateway = new WebhookClient(target.gateway());
    for (Webhook webhook : Stream.concat(webhooks.stream(), webhooks.stream()).toList()) {
      OutgoingDelivery delivery =
          new OutgoingDelivery(
              GitHubProvider.NAME,
              ORG,
              webhook.eventType(),
              webhook.deliveryId(),
              "1",
              "application/json",
              webhook.body());
      BoundedWait.until(
          "the gateway to accept " + delivery,
          LIMIT,
          () -> gateway.send(delivery.request(secret)).join().isAcknowledged());
    }
    // The views would get there by themselves within 30 s.
    ClickHouseClient writer = target.writer().orElseThrow();
    String stored =
        "SELECT 1 FROM deployment_statuses WHERE state = 'failure' AND repo_id IN (SELECT repo_id FROM repositories WHERE name = '%s/%s')"
            .formatted(ORG, REPOSITORY);
    BoundedWait.until(
        "the row of the deployment", LIMIT, () -> !writer.text(stored, "TSV").isEmpty());
    RefreshableViews.refresh(target.clickhouse().database())
        .forEach(statement -> writer.text(statement, "TSV"));
  }

  private void awaitSent(Installation target, Terminal terminal) {
    UUID id =
        UUID.fromString(
            receiver.requests().stream().filter(AlertsDemo::isOurs).findFirst().orElseThrow().id());
    try (OutboxDatabase database = new OutboxDatabase(target.outbox())) {
      OutboxAdmin outbox = new OutboxAdmin(database);
      BoundedWait.until("all messages to be sent", LIMIT, () -> outbox.backlogs().isEmpty());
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
