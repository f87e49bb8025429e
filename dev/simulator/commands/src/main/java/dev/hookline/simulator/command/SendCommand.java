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
import org.jspecify.annotations.Nullable;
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
      "Exit code 0 when each was acknowledged, 1 when one was rejected, 2 when one got no response."
    },
    mixinStandardHelpOptions = true)
public final class SendCommand implements Callable<Integer> {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** If none of the first 10 attempts had a response, no more are sent. */
  private static final int MAX_INITIAL_FAILURES = 10;

  private final CliContext context;

  @Mixin private InstallationOption installationOption;

  @Option(
      names = "--source",
      required = true,
      description = "The provider: github, jira, or another that docs/connect/webhooks.md lists.")
  private String source;

  @Option(
      names = "--org",
      defaultValue = "acme",
      description = "The organisation; ${DEFAULT-VALUE} by default.")
  private String org;

  @ArgGroup(multiplicity = "1")
  private Bodies bodies;

  /** Exactly one of the three. */
  static final class Bodies {
    @Option(names = "--body", paramLabel = "FILE", description = "Send this file.")
    private @Nullable Path file;

    @Option(names = "--examples", description = "Send all of GitHub's public examples.")
    private boolean examples;

    @Option(names = "--dir", paramLabel = "DIR", description = "Send every *.json of a directory.")
    private @Nullable Path directory;
  }

  @Option(
      names = "--event",
      description = "The event type, such as pull_request. Only GitHub needs it.")
  private @Nullable String event;

  @Option(names = "--delivery", description = "The delivery's id; a new UUID by default.")
  private @Nullable String delivery;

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
    Installation installation = installationOption.load(context);
    String secret = installation.webhookSecret(org, source, context.environment());
    Clock clock = Clock.systemUTC();
    DeliverySource deliveries =
        new DeliverySource(
            provider,
            org,
            keepTimes,
            clock,
            new SentTimestamps(context.home().resolve("sent"), clock));
    WebhookClient client = new WebhookClient(installation.gateway());
    ResponseCounts counts = new ResponseCounts();
    if (bodies.file != null) {
      OutgoingDelivery outgoing = deliveries.file(bodies.file, event, delivery);
      logShiftedTimes(terminal, deliveries);
      return sendOne(terminal, client, secret, outgoing, counts);
    }
    List<OutgoingDelivery> all =
        bodies.examples ? deliveries.examples() : deliveries.directory(bodies.directory, event);
    logShiftedTimes(terminal, deliveries);
    return sendAll(terminal, client, secret, all, counts);
  }

  private static void logShiftedTimes(Terminal terminal, DeliverySource deliveries) {
    if (deliveries.hasShiftedTimes()) {
      terminal.log("times moved to now; --keep-times sends the file as it is");
    }
  }

  private int sendOne(
      Terminal terminal,
      WebhookClient client,
      String secret,
      OutgoingDelivery outgoing,
      ResponseCounts counts) {
    DeliveryResponse first = null;
    DeliveryResponse last = null;
    try (Progress progress = terminal.progress("sending")) {
      for (int i = 0; i < repeat && !counts.allFailedAfter(MAX_INITIAL_FAILURES); i++) {
        progress.setStep((i + 1) + " of " + repeat);
        last = client.send(outgoing.request(secret)).join();
        first = first == null ? last : first;
        counts.add(outgoing, last);
      }
    }
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    result.put("status", last.status());
    result.put("outcome", ResponseCounts.outcome(last));
    result.put("delivery_id", outgoing.deliveryId());
    String identity = body(last).path("identity").asText(outgoing.identity().toString());
    result.put("identity", identity);
    result.set("body", body(last));
    if (repeat > 1) {
      counts.into(result);
    }
    // With --repeat, the first response gives the delivery's outcome.
    terminal.print(
        ResponseCounts.outcome(first)
            + (first.isMissing() ? "" : " (" + first.status() + ")")
            + " "
            + identity
            + (repeat > 1 ? ", responses " + counts.byStatus() : "")
            + (repeat == 1 && counts.exitCode() != ExitCode.OK
                ? ": " + ResponseCounts.reason(first)
                : ""));
    if (repeat > 1) {
      counts.failures().stream().distinct().forEach(terminal::log);
      reportSkipped(terminal, result, repeat - counts.sent());
    }
    terminal.result(result);
    return counts.exitCode();
  }

  private int sendAll(
      Terminal terminal,
      WebhookClient client,
      String secret,
      List<OutgoingDelivery> all,
      ResponseCounts counts) {
    try (Progress progress = terminal.progress("sending")) {
      for (OutgoingDelivery next : all) {
        for (int i = 0; i < repeat && !counts.allFailedAfter(MAX_INITIAL_FAILURES); i++) {
          counts.add(next, client.send(next.request(secret)).join());
        }
        progress.setStep(counts.sent() + " of " + (long) all.size() * repeat);
      }
    }
    terminal.print("sent " + counts.sent() + ", responses " + counts.byStatus());
    counts.failures().forEach(terminal::log);
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    counts.into(result);
    reportSkipped(terminal, result, (long) all.size() * repeat - counts.sent());
    terminal.result(result);
    return counts.exitCode();
  }

  private static void reportSkipped(Terminal terminal, ObjectNode result, long attempts) {
    result.put("left_out", attempts);
    if (attempts > 0) {
      terminal.log(
          "none of the first "
              + MAX_INITIAL_FAILURES
              + " got a response, the other "
              + attempts
              + " were not sent: is the gateway up? Run 'hookline status'");
    }
  }

  /** The gateway's response as JSON where it is JSON, else as text. */
  private static JsonNode body(DeliveryResponse response) {
    try {
      return JSON.readTree(response.body());
    } catch (JsonProcessingException e) {
      return TextNode.valueOf(response.body());
    }
  }
}
