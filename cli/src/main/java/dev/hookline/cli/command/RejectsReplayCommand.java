package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.deployment.Target;
import dev.hookline.cli.rejects.RejectFilter;
import dev.hookline.cli.rejects.RejectTable;
import dev.hookline.cli.rejects.Replay;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline rejects replay}. */
@Command(
    name = "replay",
    description =
        "Send rejects to the job again, under their identity. Exits with 1 if one is refused.",
    mixinStandardHelpOptions = true)
public final class RejectsReplayCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private TargetOption target;
  @Mixin private RejectOptions selection;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  RejectsReplayCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    Terminal terminal = context.terminal(json);
    RejectFilter filter = selection.explicitFilter();
    Target deployment = target.load(context);
    RejectTable table = RejectTable.forWriting(deployment);
    selection.noteLimit(table, terminal);
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    ArrayNode replayed = result.putArray("replayed");
    ArrayNode refused = result.putArray("refused");
    try (Replay replay = new Replay(deployment.kafka(), table)) {
      replay.run(
          filter,
          one -> {
            terminal.say(one.id() + " " + RejectsCommand.printable(one.text()));
            (one.replayed() ? replayed : refused).add(one.id());
          });
    }
    terminal.say(replayed.size() + " replayed, " + refused.size() + " refused");
    terminal.result(result);
    return refused.isEmpty() ? CliFailure.GOOD : CliFailure.WRONG;
  }
}
