package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.rejects.RejectFilter;
import dev.hookline.cli.rejects.RejectRow;
import dev.hookline.cli.rejects.RejectTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline rejects list}. */
@Command(name = "list", description = "List the open rejects.", mixinStandardHelpOptions = true)
public final class RejectsListCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private TargetOption target;
  @Mixin private RejectOptions selection;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  RejectsListCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(json);
    RejectFilter filter = selection.filter();
    RejectTable table = RejectTable.forReading(target.load(context));
    List<RejectRow> rejects = table.find(filter);
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    ArrayNode list = result.putArray("rejects");
    terminal.say(
        rejects.isEmpty()
            ? "no open rejects"
            : line("id", "received", "reason", "event type", "identity"));
    for (RejectRow reject : rejects) {
      list.add(reject.toJson());
      Instant received = reject.receivedAt().truncatedTo(ChronoUnit.SECONDS);
      terminal.say(
          line(reject.id(), received, reject.reason(), reject.eventType(), reject.identity()));
    }
    selection.noteLimit(table, terminal);
    terminal.result(result);
    return CliFailure.GOOD;
  }

  private static String line(Object... cells) {
    return RejectsCommand.printable("%-12s %-20s  %-21s  %-20s %s".formatted(cells));
  }
}
