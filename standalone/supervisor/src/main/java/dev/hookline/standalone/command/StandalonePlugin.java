package dev.hookline.standalone.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.CommandGroup;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.send.GitHubExample;
import dev.hookline.maintenance.recovery.JobControl;
import dev.hookline.standalone.supervisor.FullDiskGuard;
import dev.hookline.standalone.supervisor.LocalJobControl;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.standalone.traffic.GitHubExampleReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds the commands that manage the local stack and run the demo, and lets all other commands find
 * that stack.
 */
public final class StandalonePlugin implements CliPlugin {

  @Override
  public Map<CommandGroup, List<Class<?>>> commands() {
    return Map.of(
        CommandGroup.RUN,
        List.of(UpCommand.class, DownCommand.class, DemoCommand.class),
        CommandGroup.CHECK,
        List.of(CheckCommand.class, LogsCommand.class),
        CommandGroup.SET_UP,
        List.of(ServiceCommand.class));
  }

  @Override
  public Optional<JobControl> localJob(CliContext context) {
    return Optional.of(new LocalJobControl(new StackDirectory(context.home())));
  }

  @Override
  public Optional<LocalInstallation> localInstallation(CliContext context) {
    StackDirectory home = new StackDirectory(context.home());
    return home.state()
        .filter(StackState::supervised)
        .map(
            up ->
                new LocalInstallation(
                    home.installationFile(),
                    up.phase().label(),
                    up.processes(),
                    new FullDiskGuard(home.directory()).problem()));
  }

  @Override
  public List<GitHubExample> gitHubExamples() {
    return GitHubExampleReader.readAll();
  }
}
