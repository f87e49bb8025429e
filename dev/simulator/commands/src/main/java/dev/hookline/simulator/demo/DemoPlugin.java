package dev.hookline.simulator.demo;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.InstallationOption;
import dev.hookline.cli.installation.Installation;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Lets an application extend the demo beyond the exactly-once check. An implementation is also a
 * picocli mixin, so it can add options to {@code hookline demo}.
 */
public interface DemoPlugin {

  /**
   * Lets the plugin replace the standard demo if its options ask for that. Returns true if it has
   * run its own demo.
   */
  default boolean runInstead(
      CliContext context, InstallationOption installation, boolean exit, boolean json)
      throws IOException, InterruptedException {
    return false;
  }

  /** Prepares the installation before the first webhook is sent. */
  default void prepare(Installation installation) throws IOException {}

  /** Waits until the worker has processed what was sent. */
  default void awaitResults(Installation installation, Terminal terminal)
      throws InterruptedException {}

  /** Prints results after the verdict. */
  default void printResults(Installation installation, Terminal terminal) {}

  /** Returns the commands that the demo suggests at its end, without the program's name. */
  List<String> commandsToTry();

  /** Returns the alert that {@code hookline demo alerts} causes. */
  AlertScenario alertScenario();

  /** Returns the application's plugin, or {@link PipelineDemo} if the class path has none. */
  static DemoPlugin load() {
    return ServiceLoader.load(DemoPlugin.class).findFirst().orElseGet(PipelineDemo::new);
  }
}
