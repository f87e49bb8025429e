package dev.hookline.standalone.command;

import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.CommandGroup;
import dev.hookline.cli.send.GitHubExample;
import dev.hookline.standalone.traffic.GitHubExampleReader;
import java.util.List;
import java.util.Map;

/** Adds the {@code demo} command, and provides the payloads for {@code send --examples}. */
public final class SimulatorPlugin implements CliPlugin {

  @Override
  public Map<CommandGroup, List<Class<?>>> commands() {
    return Map.of(CommandGroup.RUN, List.of(DemoCommand.class));
  }

  @Override
  public List<GitHubExample> gitHubExamples() {
    return GitHubExampleReader.readAll();
  }
}
