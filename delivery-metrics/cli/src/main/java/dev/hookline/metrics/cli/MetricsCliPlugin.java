package dev.hookline.metrics.cli;

import dev.hookline.cli.CliPlugin;
import java.util.List;

/** Adds the commands of the delivery metrics to {@code hookline}. */
public final class MetricsCliPlugin implements CliPlugin {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        CatalogCommand.class,
        FindingsCommand.class,
        WhereCommand.class,
        PanelCommand.class,
        ExplainCommand.class,
        ReportCommand.class,
        McpCommand.class);
  }
}
