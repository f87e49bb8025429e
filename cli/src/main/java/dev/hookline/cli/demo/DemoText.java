package dev.hookline.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Console;
import dev.hookline.cli.deployment.Target;
import java.util.Locale;

/** What a person reads at the end of a demo, beside the figures. Under {@code --json} on stderr. */
final class DemoText {

  private DemoText() {}

  /** Prints what was sent and counted; if something is wrong, every number of the report. */
  static void proof(Console console, DemoReport report) {
    JsonNode json = report.json();
    console.say("");
    console.say(
        String.format(
            Locale.ROOT,
            "%,d webhooks were acknowledged, and %,d of them were sent again. %,d bad ones were"
                + " refused.",
            json.path("acknowledged").asLong(),
            json.path("redelivered").asLong(),
            json.path("refused").asLong()));
    console.say(
        String.format(
            Locale.ROOT,
            "In ClickHouse %,d of them are missing, and %,d are there twice.",
            json.path("lost").asLong(),
            json.path("doubled").asLong()));
    if (json.path("checkpoint_in_progress_at_kill").asBoolean()) {
      console.say(
          "A worker was killed in a checkpoint. The job had recovered after "
              + json.path("recovery_seconds").asText()
              + " s.");
    }
    if (report.exitCode() != CliFailure.GOOD) {
      fields(console, "  ", json);
      console.say("  audit");
      fields(console, "    ", json.path("audit"));
    }
    console.say("");
  }

  /** Prints what to try next. */
  static void nextCommands(Console console, boolean stopped) {
    console.say("");
    console.say(
        stopped
            ? "./hookline up --detach starts it again and prints the address of the web page. Or ask:"
            : "Ask more:");
    console.say("  ./hookline panel                                   all numbers there are");
    console.say("  ./hookline panel slow-changes --from 7d            what took longest last week");
    console.say(
        "  ./hookline explain lead-time --org acme --from 7d  what is behind the lead time");
    console.say("");
  }

  /** Prints where a stack that stays up is reached. */
  static void addresses(Console console, Target target) {
    target.console().ifPresent(page -> console.say("web page    " + page + "   <- open this"));
    console.say("gateway     " + target.gateway());
    console.say("metrics     " + target.admin() + "/metrics");
    console.say("flink       " + target.flink());
    console.say("clickhouse  " + target.clickhouse().url());
    console.say("try         " + Curl.ping(target.gateway().toString()));
    console.say("");
  }

  /** Prints an object field by field, but not the objects in it. */
  private static void fields(Console console, String indent, JsonNode object) {
    object
        .properties()
        .forEach(
            field -> {
              if (!field.getValue().isObject()) {
                console.say(indent + String.format("%-32s %s", field.getKey(), field.getValue()));
              }
            });
  }
}
