package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.HealthChecks;
import dev.hookline.cli.installation.HealthChecks.Server;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.Migrations;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hookline migrate}. */
@Command(
    name = "migrate",
    description = "Bring ClickHouse's schema and Kafka's topics to this release.",
    mixinStandardHelpOptions = true)
public final class MigrateCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption target;

  @Option(names = "--json", description = "Print one JSON object: done[].")
  private boolean json;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long to wait until ClickHouse and Kafka answer; not at all unless given.")
  private long wait;

  MigrateCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (wait < 0) {
      throw HooklineException.error("--wait must be 0 or more; got " + wait);
    }
    Terminal terminal = context.terminal(json);
    Installation deployment = target.load(context);
    List<String> done;
    try (Progress progress = terminal.progress("migrating")) {
      if (wait > 0) {
        Duration limit = Duration.ofSeconds(wait);
        HealthChecks.await(deployment, Server.CLICKHOUSE, limit, progress::at);
        HealthChecks.await(deployment, Server.KAFKA, limit, progress::at);
      }
      progress.at("ClickHouse and Kafka");
      done = Migrations.apply(deployment);
    }
    done.forEach(terminal::say);
    if (done.isEmpty()) {
      terminal.say("nothing to do: schema and topics are those of this release");
    }
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    ArrayNode lines = result.putArray("done");
    done.forEach(lines::add);
    terminal.result(result);
    return ExitCode.OK;
  }
}
