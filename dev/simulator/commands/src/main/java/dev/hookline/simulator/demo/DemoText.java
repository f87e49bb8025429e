package dev.hookline.simulator.demo;

import static dev.hookline.cli.CliContext.COMMAND;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.config.Secret;
import dev.hookline.provider.HubSignature;
import dev.hookline.simulator.acme.AcmeHistory;
import java.util.Locale;
import java.util.UUID;

/** Prints the demo's summary. With {@code --json} it goes to stderr. */
final class DemoText {

  private static final String PING_BODY = "{\"zen\":\"Responsive is better than fast.\"}";

  private DemoText() {}

  /** Prints what was sent and counted. If the demo did not pass, also prints the whole report. */
  static void proof(Terminal terminal, DemoReport report) {
    JsonNode json = report.json();
    terminal.print("");
    terminal.print(
        String.format(
            Locale.ROOT,
            "%,d webhooks were acknowledged, and %,d of them were sent again. %,d invalid ones were"
                + " rejected.",
            json.path("acknowledged").asLong(),
            json.path("redelivered").asLong(),
            json.path("refused").asLong()));
    if (json.path("pings").asLong() > 0) {
      terminal.print(
          String.format(
              Locale.ROOT,
              "An earlier run has sent the company's history, so %,d of them were pings.",
              json.path("pings").asLong()));
    }
    terminal.print(
        String.format(
            Locale.ROOT,
            "In ClickHouse %,d of them are missing, and %,d are there twice.",
            json.path("lost").asLong(),
            json.at("/audit/duplicates").asLong()));
    if (json.path(DemoReport.KILLED_IN_CHECKPOINT).asBoolean()) {
      terminal.print(
          "A TaskManager was killed in a checkpoint. The job had recovered after "
              + json.path("recovery_seconds").asText()
              + " s.");
    }
    if (report.exitCode() != ExitCode.OK) {
      terminal.print(json.toPrettyString());
    }
    terminal.print("");
  }

  static void nextCommands(Terminal terminal, boolean stopped) {
    terminal.print("");
    terminal.print(
        stopped
            ? COMMAND
                + " up --detach starts it again and prints the address of the web page. Or try:"
            : "Try next:");
    terminal.print("  " + COMMAND + " panel                                   list all panels");
    terminal.print(
        "  " + COMMAND + " panel slow-changes --from 7d            what took longest last week");
    terminal.print(
        "  " + COMMAND + " explain lead-time --org acme --from 7d  what is behind the lead time");
    terminal.print("");
  }

  static void invitation(Terminal terminal) {
    terminal.print("");
    terminal.print("One of acme's twelve services got slow some weeks ago. Which one, and why?");
    terminal.print("  Open the web page, or run: " + COMMAND + " findings --org acme");
    terminal.print("Is the ticket " + AcmeHistory.TICKET + " live, and where did it wait?");
    terminal.print(
        "  Type it into the search box, or run: "
            + COMMAND
            + " where "
            + AcmeHistory.TICKET
            + " --org acme");
  }

  /** Prints where a stack that stays up is reached. */
  static void addresses(Terminal terminal, Installation installation, Secret gitHubSecret) {
    installation
        .console()
        .ifPresent(page -> terminal.print("web page    " + page + "   <- open this"));
    terminal.print("gateway     " + installation.gateway());
    terminal.print("metrics     " + installation.admin() + "/metrics");
    terminal.print("clickhouse  " + installation.clickhouse().url());
    terminal.print("try         " + curlPing(installation.gateway().toString(), gitHubSecret));
    terminal.print("");
  }

  /** Returns a curl command that sends a signed ping. */
  private static String curlPing(String gateway, Secret secret) {
    String signature = HubSignature.sign(PING_BODY.getBytes(UTF_8), secret);
    return ("curl -i %s/webhooks/github/acme -H 'Content-Type: application/json' -H 'X-GitHub-Event: ping'"
            + " -H 'X-GitHub-Delivery: %s' -H 'X-Hub-Signature-256: %s' -d '%s'")
        .formatted(gateway, UUID.randomUUID(), signature, PING_BODY);
  }
}
