package dev.hookline.cli;

import dev.hookline.cli.command.CommandFactory;
import dev.hookline.cli.installation.Installation;
import dev.hookline.maintenance.recovery.JobControl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Adds commands to {@code hookline}. {@link ServiceLoader} finds the plugins: that of the pipeline,
 * those of the local stack and the simulator, which the production image lacks, and that of an
 * application.
 */
public interface CliPlugin {

  /** Returns picocli commands by their heading in the help. {@link CommandFactory} creates them. */
  Map<CommandGroup, List<Class<?>>> commands();

  /** Returns subcommands of {@code connect}. Each replaces the pipeline's one of the same name. */
  default List<Class<?>> connectCommands() {
    return List.of();
  }

  /** Returns the context with this plugin's defaults for the variables of the settings files. */
  default CliContext withDefaults(CliContext context) {
    return context;
  }

  /** Returns the installation that this plugin runs on this machine, if it is up. */
  default Optional<LocalInstallation> localInstallation(CliContext context) {
    return Optional.empty();
  }

  /** Returns the control of the job of {@link #localInstallation}. */
  default Optional<JobControl> localJob(CliContext context) {
    return Optional.empty();
  }

  /**
   * Runs after a command has changed stored objects, as {@code rebuild} and {@code erase} do. An
   * application waits here until its own results show the change, and tells the user.
   */
  default void afterObjectsChanged(Installation installation, Terminal terminal) {}

  /** Loads the plugins on the class path. */
  static List<CliPlugin> all() {
    return ServiceLoader.load(CliPlugin.class).stream().map(ServiceLoader.Provider::get).toList();
  }
}
