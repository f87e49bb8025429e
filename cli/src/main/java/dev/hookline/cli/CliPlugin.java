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
 * Adds commands to {@code hookline}. Implementations are found with {@link ServiceLoader}, so the
 * available commands depend on the class path. For example, the production image lacks the commands
 * of the local stack.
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

  /** Returns the context with this plugin's defaults for environment variables added. */
  default CliContext withDefaults(CliContext context) {
    return context;
  }

  /** Returns the installation that this plugin runs on this machine, if it is up. */
  default Optional<LocalInstallation> localInstallation(CliContext context) {
    return Optional.empty();
  }

  /**
   * Returns a way to stop and start the local Flink job, or empty if this plugin does not manage
   * one. It does not check whether the installation is up.
   */
  default Optional<JobControl> localJob(CliContext context) {
    return Optional.empty();
  }

  /**
   * Lets the plugin react after a command such as {@code rebuild} or {@code erase} has changed the
   * object tables. For example, the delivery metrics wait here until they reflect the change.
   */
  default void afterObjectsChanged(Installation installation, Terminal terminal) {}

  /**
   * Returns GitHub's example payloads for {@code hookline send --examples}, or an empty list if
   * this plugin has none.
   */
  default List<GitHubExample> gitHubExamples() {
    return List.of();
  }

  /** Loads the plugins on the class path. */
  static List<CliPlugin> all() {
    return ServiceLoader.load(CliPlugin.class).stream().map(ServiceLoader.Provider::get).toList();
  }
}
