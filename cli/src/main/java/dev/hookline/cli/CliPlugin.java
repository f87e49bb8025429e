package dev.hookline.cli;

import dev.hookline.cli.command.CommandFactory;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.send.GitHubExample;
import dev.hookline.maintenance.recovery.JobControl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Adds commands to {@code hookline}. Implementations are found with {@link ServiceLoader}. The
 * pipeline, the local stack, the simulator and the application each have one, but the production
 * image contains neither the local stack nor the simulator.
 */
public interface CliPlugin {

  /**
   * Returns this plugin's picocli command classes, grouped by their heading in the help. {@link
   * CommandFactory} instantiates them.
   */
  Map<CommandGroup, List<Class<?>>> commands();

  /**
   * Returns additional subcommands of {@code connect}, which replace any built-in subcommand of the
   * same name.
   */
  default List<Class<?>> connectCommands() {
    return List.of();
  }

  /**
   * Returns the context with this plugin's default values for the environment variables that the
   * settings files refer to.
   */
  default CliContext withDefaults(CliContext context) {
    return context;
  }

  /** Returns the installation that this plugin runs on this machine, if it is up. */
  default Optional<LocalInstallation> localInstallation(CliContext context) {
    return Optional.empty();
  }

  /** Returns a way to stop and start the Flink job of the {@link #localInstallation}, if any. */
  default Optional<JobControl> localJob(CliContext context) {
    return Optional.empty();
  }

  /**
   * Is called after a command such as {@code rebuild} or {@code erase} has changed stored objects.
   * An application uses it to wait until its own results reflect the change, and to tell the user.
   */
  default void afterObjectsChanged(Installation installation, Terminal terminal) {}

  /**
   * Returns the payloads for {@code send --examples}, or an empty list if this plugin has none. The
   * simulator provides them, because they are downloaded with npm, which the production image
   * lacks.
   */
  default List<GitHubExample> gitHubExamples() {
    return List.of();
  }

  /** Loads the plugins on the class path. */
  static List<CliPlugin> all() {
    return ServiceLoader.load(CliPlugin.class).stream().map(ServiceLoader.Provider::get).toList();
  }
}
