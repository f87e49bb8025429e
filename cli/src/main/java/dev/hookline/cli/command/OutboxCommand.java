package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.TextTable;
import dev.hookline.clients.HooklineException;
import dev.hookline.outbox.MessageState;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxAdmin.Selection;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.panels.ResultTable.Column;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline outbox}: inspects, retries or drops the outgoing messages in PostgreSQL. */
@Command(
    name = "outbox",
    description = "List, show, retry or drop outgoing messages.",
    mixinStandardHelpOptions = true)
public final class OutboxCommand extends ContextCommand {
  private static final int MAX_LIMIT = 10_000;
  private static final int MAX_BODY_CHARACTERS = 65_536;

  /** The options that all subcommands share, most of which select the messages. */
  static final class Options {
    @Mixin private InstallationOption installationOption;

    @Parameters(arity = "0..1", paramLabel = "ID", description = "The id of a single message.")
    private @Nullable String id;

    @Option(
        names = "--to",
        paramLabel = "NAME",
        description = "Only messages for this destination.")
    private @Nullable String to;

    @Option(
        names = "--state",
        description = "Only messages in this state: ${COMPLETION-CANDIDATES}.")
    private @Nullable MessageState state;

    @Option(names = "--org", description = "Only messages of this organisation.")
    private @Nullable String org;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    Selection selection() {
      if (id != null && !id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
        throw HooklineException.error(
            "ID must be a whole id, as 'hookline outbox list' prints it; got '" + id + "'");
      }
      return new Selection(id == null ? null : UUID.fromString(id), org, to, state);
    }
  }

  @Command(description = "List the newest messages.", mixinStandardHelpOptions = true)
  void list(
      @Mixin Options options,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "50",
              description = "The maximum number of messages. Default: 50.")
          int limit) {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw HooklineException.error("--limit must be 1 to " + MAX_LIMIT + "; got " + limit);
    }
    Terminal terminal = context.terminal(options.json);
    List<ObjectNode> messages =
        withOutbox(options, outbox -> outbox.list(options.selection(), limit));
    TextTable table = new TextTable();
    for (String name : List.of("id", "state", "destination", "text", "created_at", "attempts")) {
      table.add(Column.text(name), messages.stream().map(message -> message.path(name).asText()));
    }
    terminal.printTable(table, "no messages");
    terminal.result(object("messages", messages));
  }

  @Command(
      description =
          "Show a message with its body and its attempts. Without an ID, show the newest message.",
      mixinStandardHelpOptions = true)
  void show(@Mixin Options options) {
    Terminal terminal = context.terminal(options.json);
    ObjectNode message = withOutbox(options, outbox -> newestWithBody(outbox, options));
    message.forEachEntry(
        (name, value) -> {
          if (value.isValueNode() && !value.isNull()) {
            terminal.printLine("%-11s %s".formatted(name, value.asText()));
          }
        });
    if (message.path("state").asText().equals("pending") && !message.hasNonNull("due_at")) {
      terminal.print("It waits behind an earlier message with the same subject and destination.");
    }
    for (JsonNode entry : message.path("history")) {
      terminal.printLine(
          "  %s  %-9s  %s"
              .formatted(
                  entry.path("at").asText(),
                  entry.path("result").asText(),
                  entry.path("detail").asText()));
    }
    terminal.result(message);
  }

  private ObjectNode newestWithBody(OutboxAdmin outbox, Options options) {
    List<ObjectNode> messages = outbox.list(options.selection(), 1);
    if (messages.isEmpty()) {
      throw HooklineException.checkFailed("no such message; see 'hookline outbox list'");
    }
    ObjectNode message = messages.get(0);
    String body = outbox.body(UUID.fromString(message.path("id").asText()));
    if (message.path("rule").asText().isEmpty() && !mayShowEvent(options, message, body)) {
      return message.putNull("body");
    }
    return message.put(
        "body", masked(body.substring(0, Math.min(body.length(), MAX_BODY_CHARACTERS))));
  }

  /**
   * Returns whether the body of an event in the outbox may be printed. Returns false, and logs why,
   * if the body names a person whose data was erased, or if the list of erasures cannot be read.
   * The check is needed because {@code hookline erase} does not rewrite unsent events.
   */
  private boolean mayShowEvent(Options options, ObjectNode event, String body) {
    Terminal terminal = context.terminal(options.json);
    // The subject is the event's identity, org:source:id.
    String source = event.path("subject").asText().replaceFirst("[^:]*:([^:]*):.*", "$1");
    try {
      if (!options.installationOption.load(context).erasureFilter().isErased(source, body)) {
        return true;
      }
      terminal.log("the body is hidden, because it names an erased person");
    } catch (HooklineException e) {
      terminal.log("the body is hidden, because the erasures cannot be read: " + e.getMessage());
    }
    return false;
  }

  @Command(
      description = "Retry failed, held or pending messages, and enable their destination again.",
      mixinStandardHelpOptions = true)
  void retry(@Mixin Options options) {
    change(options, "retried", "", outbox -> outbox.retry(options.selection()));
  }

  @Command(
      description =
          "Drop failed, held or pending messages. The alert rule will not create them again.",
      mixinStandardHelpOptions = true)
  void drop(@Mixin Options options) {
    change(
        options, "dropped", ", and no accepted event", outbox -> outbox.drop(options.selection()));
  }

  private void change(
      Options options, String done, String restriction, Function<OutboxAdmin, Integer> change) {
    if (options.selection().equals(Selection.ALL)) {
      throw HooklineException.error("name the messages by an ID, or by --state, --to or --org");
    }
    int count = withOutbox(options, change);
    if (count == 0) {
      throw HooklineException.checkFailed(
          "nothing matches: only failed, held and pending messages can be " + done + restriction);
    }
    Terminal terminal = context.terminal(options.json);
    terminal.print(count + " " + done);
    terminal.result(object(done, count));
  }

  private <T> T withOutbox(Options options, Function<OutboxAdmin, T> action) {
    try (OutboxDatabase database =
        new OutboxDatabase(options.installationOption.load(context).outbox())) {
      return action.apply(new OutboxAdmin(database));
    }
  }

  /** Masks PagerDuty's routing key, a secret that is part of the body. */
  static String masked(String body) {
    return body.replaceAll("(\"routing_key\":\")[^\"]*", "$1****");
  }
}
