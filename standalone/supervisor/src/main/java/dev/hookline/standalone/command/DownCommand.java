package dev.hookline.standalone.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.ContextCommand;
import dev.hookline.clients.ExitCode;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.standalone.supervisor.StackStopper;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hookline down}: stops the local stack, and keeps its data. */
@Command(
    name = "down",
    description = "Stop the local stack and keep its data.",
    mixinStandardHelpOptions = true)
public final class DownCommand extends ContextCommand implements Callable<Integer> {

  @Option(names = "--json", description = "Print one JSON object: stopped[].")
  private boolean json;

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(json);
    List<String> stopped;
    try (Progress progress = terminal.progress("stopping")) {
      stopped = StackStopper.stop(new StackDirectory(context.home()), progress);
    }
    terminal.print(
        stopped.isEmpty()
            ? "nothing was up in " + context.home()
            : "stopped " + String.join(", ", stopped));
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    stopped.forEach(result.putArray("stopped")::add);
    terminal.result(result);
    return ExitCode.OK;
  }
}
