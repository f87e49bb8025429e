package dev.hookline.metrics.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.JsonCommand;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.tail.TailLine;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.gateway.RefusalReader;
import dev.hookline.panels.ParameterException;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.search.Search;
import dev.hookline.reports.search.SearchResult;
import dev.hookline.reports.trace.LongestWait;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hookline where} command, which searches for issues, changes and webhook deliveries.
 */
@Command(
    name = "where",
    description = "Show whether an issue is live, or what happened to a delivery.",
    footer = {
      "",
      "The exit code is 1 if nothing matches. delivery-metrics/docs/search.md has examples."
    })
public final class WhereCommand extends JsonCommand {

  @Parameters(
      paramLabel = "WHAT",
      arity = "1..*",
      description =
          "What to look for: a service, a team, an issue (SHOP-12), a pull request"
              + " (shop#12), a commit, the URL of an issue, pull request or commit, words from a"
              + " title, or the id of an event or a delivery.")
  private List<String> words = List.of();

  @Option(names = "--org", description = "The organisation. Optional if there is only one.")
  private String org = "";

  @Option(
      names = "--tz",
      paramLabel = "ZONE",
      defaultValue = "UTC",
      description = "Time zone, such as Europe/Berlin. Default: ${DEFAULT-VALUE}.")
  private String tz;

  @Override
  public Integer call() {
    Installation installation = loadInstallation();
    Terminal terminal = terminal();
    RefusalReader.Reading refused =
        RefusalReader.find(installation.admin().all(), org, String.join(" ", words));
    List<TailLine> refusals = refused.refusals().stream().map(TailLine::of).toList();
    refusals.forEach(refusal -> terminal.print(refusal.text()));
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode json = mapper.createObjectNode().set("refusals", mapper.valueToTree(refusals));
    SearchResult result;
    try {
      result = search(installation);
    } catch (HooklineException e) { // such as for an organisation whose deliveries are all refused
      if (refusals.isEmpty()) {
        throw e;
      }
      terminal.log("the stored events were not searched: " + e.getMessage());
      terminal.result(json);
      return ExitCode.OK;
    }
    String page =
        installation.console().map(URI::toString).orElse("") + "?page=delivery&org=" + org;
    for (SearchResult.Subject subject : result.subjects()) {
      String filter = subject.kind() + "=" + URLEncoder.encode(subject.name(), UTF_8);
      terminal.printLine("%s %s: %s&%s".formatted(subject.kind(), subject.name(), page, filter));
    }
    SearchResult.Progress issue = result.progress();
    if (issue != null) {
      terminal.printLine(
          "issue %s \"%s\": %s".formatted(issue.key(), issue.title(), issue.summary()));
    }
    if (result.changes().isEmpty()) {
      printOtherMatches(result, terminal);
    }
    result.changes().forEach(change -> terminal.printLine(line(change)));
    result.changes().stream()
        .map(SearchResult.Change::guess)
        .filter(Objects::nonNull)
        .distinct()
        .forEach(guess -> terminal.printLine("Why a guess? " + guess));
    for (SearchResult.Delivery delivery : result.deliveries()) {
      terminal.printLine(
          "delivery of %s %s, received at %s: %s"
              .formatted(
                  delivery.source(),
                  delivery.eventType(),
                  delivery.receivedAt(),
                  delivery.summary()));
    }
    if (result.message() != null && (refusals.isEmpty() || !result.foundNothing())) {
      terminal.printLine(result.message());
    }
    if (result.truncated()) {
      terminal.log(
          "only the newest " + Search.MAX_RESULTS + " matches are listed; be more specific");
    }
    terminal.result(json.setAll(mapper.<ObjectNode>valueToTree(result)));
    if (result.foundNothing() && refusals.isEmpty()) {
      refused.problems().forEach(terminal::log);
      return ExitCode.CHECK_FAILED;
    }
    return ExitCode.OK;
  }

  private SearchResult search(Installation installation) {
    PanelFilter filter = FilterOptions.parse(installation, Map.of("org", org, "tz", tz));
    org = filter.org();
    String text = String.join(" ", words);
    try {
      return Search.find(installation.analyst(), org, text, filter.zone(), Instant.now());
    } catch (ParameterException e) {
      throw HooklineException.error(e.getMessage().replaceFirst("^q ", "WHAT "), e);
    }
  }

  private static String line(SearchResult.Change change) {
    String line = "%s \"%s\": %s.".formatted(change.name(), change.title(), change.summary());
    LongestWait wait = change.longestWait();
    return wait == null
        ? line
        : "%s Longest wait: %s%s %s%s."
            .formatted(
                line,
                Numbers.duration((double) wait.seconds()),
                wait.workingTime().isEmpty() ? "" : " (" + wait.workingTime() + ")",
                wait.label(),
                wait.ongoing() ? ", so far" : "");
  }

  private static void printOtherMatches(SearchResult result, Terminal terminal) {
    for (SearchResult.Issue issue : result.issues()) {
      terminal.printLine(
          "issue %s \"%s\": %s".formatted(issue.key(), issue.title(), issue.status()));
    }
    for (SearchResult.Incident incident : result.incidents()) {
      String state = incident.resolvedAt() == null ? "open" : "resolved";
      terminal.printLine(
          "incident %s \"%s\": %s".formatted(incident.name(), incident.title(), state));
    }
    for (SearchResult.Deployment deployment : result.deployments()) {
      String state = deployment.state() == null ? "no status" : deployment.state();
      terminal.printLine(
          "deployment of %s to %s at %s: %s"
              .formatted(deployment.service(), deployment.environment(), deployment.at(), state));
    }
  }
}
