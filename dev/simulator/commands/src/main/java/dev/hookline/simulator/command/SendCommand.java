package dev.hookline.simulator.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline send}. */
@Command(
    name = "send",
    description = "Send webhooks to the gateway as a provider would, signed.",
    footer = {
      "",
      "The times inside a body are moved so that its event happened a moment ago; --keep-times"
          + " sends the file's bytes as they are. A --delivery that was sent before gets the times"
          + " of its first sending, so that it is the same delivery.",
      "Exit code 0 when each was acknowledged, 1 when one was refused, 2 when one had no answer."
    },
    mixinStandardHelpOptions = true)
public final class SendCommand implements Callable<Integer> {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** If none of the first 10 attempts had an answer, no more are sent. */
  private static final int PATIENCE = 10;

  private final CliContext context;

  @Mixin private InstallationOption target;

  @Option(
      names = "--source",
      required = true,
      description = "The provider: github, jira, or another that docs/guides/webhooks.md lists.")
  private String source;

  @Option(
      names = "--org",
      defaultValue = "acme",
      description = "The organisation; ${DEFAULT-VALUE} unless given.")
  private String org;

  @ArgGroup(multiplicity = "1")
  private Bodies bodies;

  /** Exactly one of the three. */
  static final class Bodies {
    @Option(names = "--body", paramLabel = "FILE", description = "Send this file.")
    private Path file;

    @Option(names = "--examples", description = "Send all of GitHub's public examples.")
    private boolean examples;

    @Option(names = "--dir", paramLabel = "DIR", description = "Send every *.json of a folder.")
    private Path folder;
  }

  @Option(
      names = "--event",
      description = "The event type, such as pull_request. Only GitHub needs it.")
  private String event;

  @Option(names = "--delivery", description = "The delivery's id; a new UUID unless given.")
  private String delivery;

  @Option(
      names = "--repeat",
      defaultValue = "1",
      description = "Send the same delivery N times, one after the other.")
  private int repeat;

  @Option(names = "--keep-times", description = "Leave the times in the body as they are.")
  private boolean keepTimes;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  SendCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException {
    Terminal terminal = context.terminal(json);
    Provider provider =
        Providers.find(source)
            .orElseThrow(
                () ->
                    HooklineException.error(
                        "--source must be one of " + Providers.names() + "; got '" + source + "'"));
    if (!EventIdentity.isOrg(org)) {
      throw HooklineException.error(
          "--org must be 1 to 64 characters of a-z, 0-9, _ and -, starting with a letter or digit; got '"
              + org
              + "'");
    }
    if (repeat < 1) {
      throw HooklineException.error("--repeat must be 1 or more; got " + repeat);
    }
    Installation deployment = target.load(context);
    String secret = deployment.webhookSecret(org, source, context.environment());
    Clock clock = Clock.systemUTC();
    DeliverySource made =
        new DeliverySource(
            provider,
            org,
            keepTimes,
            clock,
            new SentTimestamps(context.home().resolve("sent"), clock));
    WebhookClient client = new WebhookClient(deployment.gateway());
    ResponseCounts tally = new ResponseCounts();
    if (bodies.file != null) {
      OutgoingDelivery one = made.file(bodies.file, event, delivery);
      sayMoved(terminal, made);
      return sendOne(terminal, client, secret, one, tally);
    }
    List<OutgoingDelivery> all =
        bodies.examples ? made.examples() : made.folder(bodies.folder, event);
    sayMoved(terminal, made);
    return sendAll(terminal, client, secret, all, tally);
  }

  private static void sayMoved(Terminal terminal, DeliverySource made) {
    if (made.hasMovedTimes()) {
      terminal.log("times moved to now; --keep-times sends the file as it is");
    }
  }

  private int sendOne(
      Terminal terminal,
      WebhookClient client,
      String secret,
      OutgoingDelivery one,
      ResponseCounts tally) {
    DeliveryResponse first = null;
    DeliveryResponse last = null;
    try (Progress progress = terminal.progress("sending")) {
      for (int i = 0; i < repeat && !tally.unansweredFrom(PATIENCE); i++) {
        progress.setStep((i + 1) + " of " + repeat);
        last = client.send(one.request(secret)).join();
        first = first == null ? last : first;
        tally.add(one, last);
      }
    }
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    result.put("status", last.status());
    result.put("outcome", ResponseCounts.outcome(last));
    result.put("delivery_id", one.deliveryId());
    result.put("identity", one.identity().toString());
    result.set("body", body(last));
    if (repeat > 1) {
      tally.into(result);
    }
    // With --repeat, the first answer gives the delivery's outcome.
    terminal.print(
        ResponseCounts.outcome(first)
            + (first.isMissing() ? "" : " (" + first.status() + ")")
            + " "
            + one.identity()
            + (repeat > 1 ? ", answers " + tally.byStatus() : "")
            + (repeat == 1 && tally.exitCode() != ExitCode.OK
                ? ": " + ResponseCounts.reason(first)
                : ""));
    if (repeat > 1) {
      tally.failures().stream().distinct().forEach(terminal::log);
      leaveOut(terminal, result, repeat - tally.sent());
    }
    terminal.result(result);
    return tally.exitCode();
  }

  private int sendAll(
      Terminal terminal,
      WebhookClient client,
      String secret,
      List<OutgoingDelivery> all,
      ResponseCounts tally) {
    try (Progress progress = terminal.progress("sending")) {
      for (OutgoingDelivery next : all) {
        for (int i = 0; i < repeat && !tally.unansweredFrom(PATIENCE); i++) {
          tally.add(next, client.send(next.request(secret)).join());
        }
        progress.setStep(tally.sent() + " of " + (long) all.size() * repeat);
      }
    }
    terminal.print("sent " + tally.sent() + ", answers " + tally.byStatus());
    tally.failures().forEach(terminal::log);
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    tally.into(result);
    leaveOut(terminal, result, (long) all.size() * repeat - tally.sent());
    terminal.result(result);
    return tally.exitCode();
  }

  private static void leaveOut(Terminal terminal, ObjectNode result, long attempts) {
    result.put("left_out", attempts);
    if (attempts > 0) {
      terminal.log(
          "none of the first "
              + PATIENCE
              + " had an answer, the other "
              + attempts
              + " were not sent: is the gateway up? Run './hookline status'");
    }
  }

  /** The gateway's answer as JSON where it is JSON, else as text. */
  private static JsonNode body(DeliveryResponse answer) {
    try {
      return JSON.readTree(answer.body());
    } catch (JsonProcessingException e) {
      return TextNode.valueOf(answer.body());
    }
  }
}
