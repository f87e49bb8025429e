package dev.hookline.cli.send;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.ContextCommand;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.config.HashKey;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.SettingException;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.panels.SourceSummary;
import dev.hookline.provider.Provider;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.secrets.OrganisationConfig;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline send}: sends signed test webhooks to the gateway. */
@Command(
    name = "send",
    description = "Send signed webhooks to the gateway, or load an export.",
    footer = {
      "",
      "A file is sent as it is, and counts once however often you send it.",
      "A .csv, .tsv, .jsonl or .ndjson file, also as .gz, is an export, for a custom source with 'each: .'. All its"
          + " rows are checked and compared with the stored ones, and the new ones are sent. Running the command again doubles nothing.",
      "Exit code 0: all webhooks were acknowledged; 1: one was refused, or is deleted and was not sent;"
          + " 2: one got no response."
    },
    mixinStandardHelpOptions = true)
public final class SendCommand extends ContextCommand implements Callable<Integer> {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** {@code --examples} gives up if this many requests have been sent without a single response. */
  private static final int MAX_INITIAL_FAILURES = 10;

  @Mixin private InstallationOption installationOption;

  @Option(
      names = "--source",
      required = true,
      description = "The provider: github, jira, stripe, or any other source of the gateway.")
  private String source;

  @Option(
      names = "--org",
      defaultValue = "acme",
      description = "The organisation; ${DEFAULT-VALUE} by default.")
  private String org;

  @ArgGroup(multiplicity = "1")
  private Bodies bodies;

  /** The mutually exclusive options that select what to send. */
  static final class Bodies {
    @Option(
        names = "--body",
        paramLabel = "FILE",
        description = "Send this webhook body or export.")
    private @Nullable Path file;

    @Option(names = "--examples", description = "Send all of GitHub's public examples.")
    private boolean examples;
  }

  @Option(
      names = "--event",
      description =
          "The event type, such as pull_request. Required for senders that put the type in"
              + " a header.")
  private @Nullable String event;

  @Option(
      names = "--delivery",
      description = "The delivery's id; by default it is derived from the file's content.")
  private @Nullable String deliveryId;

  @Option(
      names = "--keep-times",
      description = "With --examples, do not shift their times to a minute ago.")
  private boolean keepTimes;

  @Option(
      names = "--encoding",
      defaultValue = "UTF-8",
      description = "The encoding of an export, such as windows-1252; ${DEFAULT-VALUE} by default.")
  private Charset encoding;

  @Option(names = "--decimal-point", description = "A CSV export writes 1250.5 as 1,250.5.")
  private boolean decimalPoint;

  @Option(names = "--decimal-comma", description = "A CSV export writes 1250.5 as 1.250,5.")
  private boolean decimalComma;

  @Option(
      names = "--text",
      paramLabel = "COLUMN",
      description = "Store this column of a CSV export as it is. Can be repeated.")
  private List<String> textColumns = new ArrayList<>();

  @Option(
      names = "--convert",
      paramLabel = "COLUMN",
      description = "Convert each number and date in this column of a CSV export. Can be repeated.")
  private List<String> convertedColumns = new ArrayList<>();

  @Option(
      names = "--list",
      paramLabel = "COLUMN",
      description =
          "Store this column of a CSV export as a list, even if the header has it only once. Can be repeated.")
  private List<String> listColumns = new ArrayList<>();

  @Option(
      names = "--update",
      description = "Store each changed row of an export as the newest state of its object.")
  private boolean update;

  @Option(
      names = "--allow-older",
      description =
          "With --update, also store a row whose time is before that of its stored state.")
  private boolean allowOlder;

  @Option(
      names = "--no-compare",
      description = "Do not look for changed rows in an export, which needs only the gateway.")
  private boolean noCompare;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Terminal terminal = context.terminal(json);
    if (!EventIdentity.isOrg(org)) {
      throw HooklineException.error(
          "--org must be 1 to 64 characters of a-z, 0-9, _ and -, starting with a letter or digit; got '"
              + org
              + "'");
    }
    Installation installation = installationOption.load(context);
    Provider provider = provider(installation.organisation(org, context.environment()));
    String secret = installation.webhookSecret(org, provider.name(), context.environment());
    DeliverySource deliveries = new DeliverySource(provider, org);
    WebhookClient client = new WebhookClient(installation.gateway());
    Function<OutgoingDelivery, DeliveryResponse> send =
        delivery -> client.send(delivery.request(secret)).join();
    Supplier<SendFilter> newFilter =
        () -> new SendFilter(new EventLookup(installation.auditor(), org, provider.name()));
    if (bodies.examples) {
      List<OutgoingDelivery> examples = deliveries.examples(CliPlugin.all(), keepTimes);
      SendFilter filter = newFilter.get();
      List<OutgoingDelivery> kept = withoutDeleted(examples, secret, filter);
      filter.explain(terminal, "example");
      return sendAll(terminal, kept, send, filter.deleted());
    }
    Path file = bodies.file;
    if (!Files.isRegularFile(file)) {
      throw HooklineException.error("--body must name a file; got " + file);
    }
    boolean isExport = ExportReader.isCsv(file) || ExportReader.isJsonLines(file);
    if (isExport && ExportCheck.canLoad(provider)) {
      String id = deliveryId == null ? UUID.randomUUID().toString() : deliveryId;
      Function<byte[], OutgoingDelivery> batch =
          body -> deliveries.delivery(body, event == null ? "unknown" : event, id);
      SendFilter filter = newFilter.get();
      Optional<DeliveryResponse> total =
          load(
              terminal, installation, file, (CustomProvider) provider, filter, batch.andThen(send));
      return report(terminal, batch.apply(new byte[0]), total, filter.deleted());
    }
    // Any other source still takes JSON Lines that are one request in its sender's format.
    if (ExportReader.isCsv(file)
        || (isExport
            && (Files.size(file) > Topics.MAX_BODY_BYTES
                || ExportReader.isCompressed(file)
                || ExportCheck.hasTimeHeader(provider)))) {
      throw HooklineException.error(ExportCheck.DESCRIPTION_NEEDED);
    }
    if (update) {
      throw HooklineException.error(
          "--update is for an export, whose name ends in .csv, .tsv, .jsonl or .ndjson, and whose source has 'each: .'");
    }
    OutgoingDelivery delivery = deliveries.file(file, event, deliveryId, secret);
    SendFilter filter = newFilter.get();
    List<OutgoingDelivery> kept = withoutDeleted(List.of(delivery), secret, filter);
    filter.explain(terminal, DeliveryEvents.isBatch(delivery) ? "element" : "");
    Optional<DeliveryResponse> response = kept.stream().findFirst().map(send);
    if (response.filter(sent -> sent.status() == 400 || sent.status() == 413).isPresent()) {
      terminal.log(
          isExport
              ? ExportCheck.DESCRIPTION_NEEDED
              : "the file was sent as one request; an export's name must end in .csv, .tsv, .jsonl or .ndjson");
    }
    return report(terminal, delivery, response, filter.deleted());
  }

  /** Takes either one batch or single events, so that each event has its own position. */
  private static List<OutgoingDelivery> withoutDeleted(
      List<OutgoingDelivery> deliveries, String secret, SendFilter filter) {
    List<DeliveryEvents> events =
        deliveries.stream().map(delivery -> new DeliveryEvents(delivery, secret)).toList();
    for (int i = 0; i < events.size(); i++) {
      events.get(i).addTo(filter, i + 1);
    }
    filter.flush();
    List<OutgoingDelivery> kept = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      events.get(i).remainder(filter, i + 1).ifPresent(kept::add);
    }
    return kept;
  }

  private CellNotation notation() {
    if (decimalComma && decimalPoint) {
      throw HooklineException.error("pass only one of --decimal-comma and --decimal-point");
    } else if (decimalComma) {
      return CellNotation.DECIMAL_COMMA;
    }
    return decimalPoint ? CellNotation.DECIMAL_POINT : CellNotation.UNKNOWN;
  }

  private Optional<DeliveryResponse> load(
      Terminal terminal,
      Installation installation,
      Path file,
      CustomProvider provider,
      SendFilter filter,
      Function<byte[], DeliveryResponse> gateway)
      throws IOException, InterruptedException {
    var converter = new CellConverter(provider, notation(), textColumns, convertedColumns);
    var reader = new ExportReader(file, encoding, provider, listColumns, converter);
    var check = new ExportCheck(provider, event, hashKey(installation, provider));
    var stored =
        new StoredRows(
            installation.auditor(),
            () -> installation.awaitStoredEvents(terminal),
            org,
            provider.name());
    var plan = new ExportPlan(check, stored, filter, mode());
    var loader = new ExportLoader(reader, check, plan, gateway, terminal, Sleeper.SYSTEM);
    loader.check();
    return loader.send();
  }

  private ExportPlan.Mode mode() {
    if (update && noCompare) {
      throw HooklineException.error("pass only one of --update and --no-compare");
    } else if (update) {
      return allowOlder ? ExportPlan.Mode.UPDATE_OLDER : ExportPlan.Mode.UPDATE;
    } else if (allowOlder) {
      throw HooklineException.error("--allow-older needs --update");
    }
    return noCompare ? ExportPlan.Mode.NO_COMPARE : ExportPlan.Mode.REFUSE;
  }

  private Optional<HashKey> hashKey(Installation installation, Provider provider) {
    if (noCompare || provider.description().hash().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new HashKeyStore(installation.connectionStore(), context.environment()).read());
    } catch (SettingException e) {
      throw HooklineException.error(
          "the file cannot be compared with the stored rows, because %s; or pass --no-compare if no stored row has changed"
              .formatted(e.getMessage()),
          e);
    }
  }

  /**
   * Resolves {@code --source}. As in {@code hookline connect}, the {@code custom-} prefix may be
   * omitted.
   */
  private Provider provider(OrganisationConfig organisation) {
    return organisation
        .provider(source)
        .or(() -> organisation.provider(CustomSources.PREFIX + source))
        .orElseThrow(
            () ->
                HooklineException.error(
                    "--source '%s' is unknown to the organisation %s; %s"
                        .formatted(source, org, OrganisationConfig.knownSources())));
  }

  /** Prints the outcome. Without a response, nothing was sent because all events are deleted. */
  private static int report(
      Terminal terminal, OutgoingDelivery delivery, Optional<DeliveryResponse> sent, int deleted) {
    DeliveryResponse response = sent.orElse(new DeliveryResponse(0, "{}"));
    JsonNode body = body(response);
    String outcome = sent.map(ResponseCounts::outcome).orElse("deleted");
    boolean isBatch = DeliveryEvents.isBatch(delivery);
    String identity =
        isBatch
            ? delivery.org() + ":" + delivery.source()
            : body.path("identity").asText(delivery.identity().toString());
    String elements =
        body.has("duplicates")
            ? ": %s accepted, %s duplicates".formatted(body.get("accepted"), body.get("duplicates"))
            : "";
    String status = response.isMissing() ? "" : " (" + response.status() + ")";
    String reason =
        response.isAcknowledged()
            ? ""
            : ": " + sent.map(ResponseCounts::reason).orElse("nothing was sent");
    String heldBack = isBatch && deleted > 0 ? ", " + deleted + " deleted" : "";
    terminal.print(outcome + status + " " + identity + elements + reason + heldBack);
    if (body.has("missing_ids")) {
      terminal.log("warning: " + SourceSummary.missingIds(body.get("missing_ids").asLong()));
    }
    if (body.has("unreadable_times")) {
      terminal.log(
          "warning: " + SourceSummary.unreadableTimes(body.get("unreadable_times").asLong()));
    }
    ObjectNode result = JSON.createObjectNode();
    result.put("status", response.status());
    result.put("outcome", outcome);
    result.put("delivery_id", delivery.deliveryId());
    result.put("identity", identity);
    result.put("deleted", deleted);
    result.set("body", body);
    terminal.result(result);
    ResponseCounts counts = new ResponseCounts();
    sent.ifPresent(received -> counts.add(delivery, received));
    return exitCode(counts, deleted);
  }

  private static int exitCode(ResponseCounts counts, int deleted) {
    return counts.exitCode() == ExitCode.OK && deleted > 0
        ? ExitCode.CHECK_FAILED
        : counts.exitCode();
  }

  private static int sendAll(
      Terminal terminal,
      List<OutgoingDelivery> deliveries,
      Function<OutgoingDelivery, DeliveryResponse> send,
      int deleted) {
    ResponseCounts counts = new ResponseCounts();
    try (Progress progress = terminal.progress("sending")) {
      while (counts.sent() < deliveries.size()
          && !counts.hasNoResponseAfter(MAX_INITIAL_FAILURES)) {
        OutgoingDelivery delivery = deliveries.get(counts.sent());
        counts.add(delivery, send.apply(delivery));
        progress.accept(
            counts.sent() + " of " + deliveries.size(), counts.sent(), deliveries.size());
      }
    }
    terminal.print("sent " + counts.sent() + ", responses " + counts.byStatus());
    counts.failures().forEach(terminal::log);
    int skipped = deliveries.size() - counts.sent();
    if (skipped > 0) {
      terminal.log(
          "the gateway does not respond, so %d deliveries were not sent; run 'hookline status'"
              .formatted(skipped));
    }
    terminal.result(counts.toJson().put("left_out", skipped).put("deleted", deleted));
    return exitCode(counts, deleted);
  }

  /** Returns the response's body as JSON, or as a text node if it is not JSON. */
  static JsonNode body(DeliveryResponse response) {
    try {
      return JSON.readTree(response.body());
    } catch (JsonProcessingException e) {
      return TextNode.valueOf(response.body());
    }
  }
}
