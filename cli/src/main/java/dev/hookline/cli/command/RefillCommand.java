package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.ObjectQueries;
import dev.hookline.schema.ObjectTables;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline refill}. */
@Command(
    name = "refill",
    description = "Fill the tables of objects, such as pull requests, from the events again.",
    footer = {
      "",
      "Use it if the events are older than a table, or if the audit reports object_difference."
          + " The job may run, and the command may run again. After 'migrate' wait a minute first."
    },
    mixinStandardHelpOptions = true)
public final class RefillCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption installationOption;

  @Parameters(paramLabel = "TABLE", description = "The tables to fill. Default: all.")
  private List<String> tables = List.of();

  @Option(names = "--json", description = "Print one JSON object: filled[].")
  private boolean json;

  RefillCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(json);
    Installation installation = installationOption.load(context);
    ClickHouseClient writer = installation.requireWriter();
    List<String> filled;
    try (Progress progress = terminal.progress("filling")) {
      ObjectQueries queries = new ObjectQueries(installation.clickhouse().database());
      filled = ObjectTables.refill(writer, queries, tables, progress::setStep);
    }
    filled.forEach(table -> terminal.print("filled " + table));
    if (filled.isEmpty()) {
      terminal.print("nothing to do: there is no table of objects");
    }
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    ArrayNode names = result.putArray("filled");
    filled.forEach(names::add);
    terminal.result(result);
    return ExitCode.OK;
  }
}
