package dev.hookline.metrics.cli;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.CommandGroup;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.factstore.FactProgress;
import dev.hookline.metrics.cli.connect.ConnectWithImport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Adds the commands of the delivery metrics to {@code hookline}. */
public final class MetricsCliPlugin implements CliPlugin {
  @Override
  public Map<CommandGroup, List<Class<?>>> commands() {
    return Map.of(
        CommandGroup.INGEST,
        List.of(ImportCommand.class, CatalogCommand.class),
        CommandGroup.ASK,
        List.of(
            FindingsCommand.class,
            WhereCommand.class,
            PanelCommand.class,
            ExplainCommand.class,
            ReportCommand.class,
            McpCommand.class));
  }

  @Override
  public List<Class<?>> connectCommands() {
    return ConnectWithImport.COMMANDS;
  }

  /**
   * Adds the alert rules in delivery-metrics/conf/rules when running from a checkout. The release
   * archive has no such directory, because it ships these rules in conf/rules.
   */
  @Override
  public CliContext withDefaults(CliContext context) {
    Path rules = context.root().resolve("delivery-metrics/conf/rules").toAbsolutePath();
    return Files.isDirectory(rules)
        ? context.withDefault("HOOKLINE_APPLICATION_RULES", rules.toString())
        : context;
  }

  @Override
  public void afterObjectsChanged(Installation installation, Terminal terminal) {
    FactsWait.run(installation, terminal, FactProgress.ALL);
  }
}
