package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.alerts.AlertConfig;
import dev.hookline.alerts.AlertRule;
import dev.hookline.alerts.RuleQuery;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.FolderListing;
import dev.hookline.outbox.Message;
import dev.hookline.status.WorkerProbe;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline alerts}: shows the state of the alert rules, or previews the messages of one. */
@Command(
    name = "alerts",
    description = "List the alert rules, or test one without sending anything.")
public final class AlertsCommand extends InstallationCommand {

  /**
   * Asks the worker for the state of each alert rule, and prints it. The rules are not evaluated
   * here, because the worker may run them with other environment variables.
   */
  @Override
  public Integer call() {
    URI worker =
        loadInstallation()
            .worker()
            .orElseThrow(
                () -> HooklineException.error("the installation has no worker; set its 'worker'"));
    JsonNode alerts = new WorkerProbe(worker).alerts();
    Terminal terminal = context.terminal(false);
    for (JsonNode rule : alerts.path("rules")) {
      terminal.printLine(
          "%-17s  %-7s  %s"
              .formatted(
                  rule.path("rule").asText(),
                  rule.path("state").asText(),
                  rule.path("detail").asText()));
    }
    if (alerts.has("problem")) {
      throw HooklineException.error(alerts.get("problem").asText());
    }
    return ExitCode.OK;
  }

  @Command(
      description =
          "Print the messages that a rule would create from the current data. Works"
              + " without the outbox.",
      mixinStandardHelpOptions = true)
  void test(
      @Parameters(
              paramLabel = "RULE",
              description =
                  "The path of a rule file, or the name of a rule in the rules directory,"
                      + " such as data-incomplete.")
          String name,
      @Option(
              names = "--since",
              paramLabel = "TIME",
              defaultValue = "7d",
              description = "How far to look back: a duration such as 2d, or a date. Default: 7d.")
          String since,
      @Option(names = "--body", description = "Print the body of each request too.")
          boolean withBody,
      @Option(
              names = "--config",
              paramLabel = "FILE",
              description = "The worker's settings. Default: conf/worker.yaml.")
          @Nullable Path settings,
      @Mixin InstallationOption installationOption)
      throws IOException, InterruptedException {
    Instant now = Instant.now();
    Instant from = AuditCommand.parseSince(since, now);
    Installation installation = installationOption.load(context);
    Map<String, String> environment = new HashMap<>(context.environment());
    environment.putAll(context.conf().variables());
    AlertConfig config =
        AlertConfig.load(settings == null ? context.conf("worker.yaml") : settings, environment);
    AlertRule rule = AlertRule.read(find(name, config));
    Terminal terminal = context.terminal(false);
    ClickHouseClient clickhouse = installation.auditor();
    List<String> orgs =
        rule.org().map(List::of).orElseGet(() -> RuleQuery.organisations(clickhouse, List.of()));
    Preview preview = new Preview(orgs, from, now.plus(RuleQuery.CLOCK_SKEW));
    Set<UUID> ids =
        preview.run(
            new RuleQuery(rule, config, clickhouse), message -> print(terminal, message, withBody));
    if (preview.changesAllIds(new RuleQuery(rule, config, clickhouse), ids)) {
      throw HooklineException.checkFailed(
          "this rule would send at every run: its subject or cause changes; build them without now() and rand()");
    }

    terminal.print(
        "%d %s for %s since %s; nothing was sent"
            .formatted(
                ids.size(), ids.size() == 1 ? "message" : "messages", rule.destination(), from));
  }

  private record Preview(List<String> orgs, Instant since, Instant until) {
    /**
     * Runs the rule for each organisation, passes each distinct message to {@code reader}, and
     * returns the ids of the messages.
     */
    Set<UUID> run(RuleQuery query, Consumer<Message> reader) {
      Set<UUID> ids = new HashSet<>();
      for (String org : orgs) {
        query.read(
            org,
            since,
            until,
            batch -> batch.stream().filter(message -> ids.add(message.id())).forEach(reader));
      }
      return ids;
    }

    /**
     * Runs the rule a second time, and returns whether all message ids differ from {@code
     * firstIds}. Such a rule would alert again on every run. Returns false if either run has no
     * messages. Sleeps for a second first, so that ClickHouse's {@code now()} has changed.
     */
    boolean changesAllIds(RuleQuery query, Set<UUID> firstIds) throws InterruptedException {
      if (firstIds.isEmpty()) {
        return false;
      }
      TimeUnit.SECONDS.sleep(1);
      Set<UUID> secondIds = run(query, message -> {});
      return !secondIds.isEmpty() && Collections.disjoint(firstIds, secondIds);
    }
  }

  private static Path find(String name, AlertConfig config) throws IOException {
    List<Path> rules;
    try {
      rules = config.ruleFiles().active();
    } catch (NoSuchFileException e) {
      rules = List.of();
    }
    List<String> known = rules.stream().map(file -> file.getFileName().toString()).toList();
    int index = rules.stream().map(FolderListing::name).toList().indexOf(name);
    if (index >= 0) {
      return rules.get(index);
    }
    if (Files.isRegularFile(Path.of(name))) {
      return Path.of(name);
    }
    if (known.contains(name)) {
      return rules.get(known.indexOf(name));
    }
    throw HooklineException.error("no rule '%s'; the rules are %s".formatted(name, known));
  }

  private static void print(Terminal terminal, Message message, boolean withBody) {
    String at =
        message.causedAt() == null ? "" : message.causedAt().truncatedTo(ChronoUnit.SECONDS) + "  ";
    (at + message.org() + "  " + message.text()).lines().forEach(terminal::printLine);
    if (withBody) {
      terminal.printLine("  " + OutboxCommand.masked(new String(message.body(), UTF_8)));
    }
  }
}
