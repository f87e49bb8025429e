package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.rejects.RejectFilter;
import dev.hookline.cli.rejects.RejectRow;
import dev.hookline.cli.rejects.RejectTable;
import dev.hookline.contract.RejectReason;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline rejects drop}. */
@Command(
    name = "drop",
    description = "Remove rejects from the list and the web page. Their rows stay, for the audit.",
    mixinStandardHelpOptions = true)
public final class RejectsDropCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private TargetOption target;
  @Mixin private RejectOptions selection;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  RejectsDropCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(json);
    RejectFilter filter = selection.explicitFilter();
    RejectTable table = RejectTable.forWriting(target.load(context));
    selection.noteLimit(table, terminal);
    List<RejectRow> rejects =
        table.find(filter).stream()
            .filter(reject -> !reject.state().equals(RejectTable.REPLAYED))
            .toList();
    table.mark(rejects, RejectTable.DROPPED);
    if (rejects.stream().anyMatch(reject -> reject.has(RejectReason.WINDOW_EXPIRED))) {
      terminal.note("the audit still reports window_expired: those hours lack an event");
    }
    terminal.say(rejects.size() + " dropped");
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    rejects.stream().map(RejectRow::id).forEach(result.putArray("dropped")::add);
    terminal.result(result);
    return CliFailure.GOOD;
  }
}
