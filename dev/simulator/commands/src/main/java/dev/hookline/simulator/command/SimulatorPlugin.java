package dev.hookline.simulator.command;

import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.CommandGroup;
import java.util.List;
import java.util.Map;

/** Adds the commands that send simulated webhooks. */
public final class SimulatorPlugin implements CliPlugin {

  @Override
  public Map<CommandGroup, List<Class<?>>> commands() {
    return Map.of(
        CommandGroup.RUN,
        List.of(DemoCommand.class),
        CommandGroup.INGEST,
        List.of(SendCommand.class));
  }
}
