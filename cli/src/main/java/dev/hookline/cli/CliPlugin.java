package dev.hookline.cli;

import dev.hookline.maintenance.recovery.JobControl;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Adds commands to {@code hookline}. The launcher puts the plugins of standalone and the simulator
 * on the class path, where {@link ServiceLoader} finds them. The production image has none.
 */
public interface CliPlugin {

  /** Returns picocli commands, each with a constructor that takes a {@link CliContext}. */
  List<Class<?>> commands();

  /** Returns the installation that this plugin runs on this machine, if it is up. */
  default Optional<LocalInstallation> localInstallation(CliContext context) {
    return Optional.empty();
  }

  /** Returns the control of the job of {@link #localInstallation}. */
  default Optional<JobControl> localJob(CliContext context) {
    return Optional.empty();
  }

  /** Loads the plugins on the class path. */
  static List<CliPlugin> all() {
    return ServiceLoader.load(CliPlugin.class).stream().map(ServiceLoader.Provider::get).toList();
  }
}
