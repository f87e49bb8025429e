package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import java.util.Locale;

/** What a person reads at the end of a demo, beside the figures. Under {@code --json} on stderr. */
final class DemoText {

  private DemoText() {}

  /** Prints what was sent and counted; if something is wrong, every number of the report. */
  static void proof(Terminal terminal, DemoReport report) {
    JsonNode json = report.json();
    terminal.print("");
    terminal.print(
        String.format(
            Locale.ROOT,
            "%,d webhooks were acknowledged, and %,d of them were sent again. %,d bad ones were"
                + " refused.",
            json.path("acknowledged").asLong(),
            json.path("redelivered").asLong(),
            json.path("refused").asLong()));
    terminal.print(
        String.format(
            Locale.ROOT,
            "In ClickHouse %,d of them are missing, and %,d are there twice.",
            json.path("lost").asLong(),
            json.path("doubled").asLong()));
    if (json.path("checkpoint_in_progress_at_kill").asBoolean()) {
      terminal.print(
          "A worker was killed in a checkpoint. The job had recovered after "
              + json.path("recovery_seconds").asText()
              + " s.");
    }
    if (report.exitCode() != ExitCode.OK) {
      fields(terminal, "  ", json);
      terminal.print("  audit");
      fields(terminal, "    ", json.path("audit"));
    }
    terminal.print("");
  }

  /** Prints what to try next. */
  static void nextCommands(Terminal terminal, boolean stopped) {
    terminal.print("");
    terminal.print(
        stopped
            ? "./hookline up --detach starts it again and prints the address of the web page. Or ask:"
            : "Ask more:");
    terminal.print("  ./hookline panel                                   all numbers there are");
    terminal.print(
        "  ./hookline panel slow-changes --from 7d            what took longest last week");
    terminal.print(
        "  ./hookline explain lead-time --org acme --from 7d  what is behind the lead time");
    terminal.print("");
  }

  /** Prints where a stack that stays up is reached. */
  static void addresses(Terminal terminal, Installation target) {
    target.console().ifPresent(page -> terminal.print("web page    " + page + "   <- open this"));
    terminal.print("gateway     " + target.gateway());
    terminal.print("metrics     " + target.admin() + "/metrics");
    terminal.print("flink       " + target.flink());
    terminal.print("clickhouse  " + target.clickhouse().url());
    terminal.print("try         " + Curl.ping(target.gateway().toString()));
    terminal.print("");
  }

  /** Prints an object field by field, but not the objects in it. */
  private static void fields(Terminal terminal, String indent, JsonNode object) {
    object
        .properties()
        .forEach(
            field -> {
              if (!field.getValue().isObject()) {
                terminal.print(
                    indent + String.format("%-32s %s", field.getKey(), field.getValue()));
              }
            });
  }
}
