package dev.hookline.standalone.demo;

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
   * Runs the plugin's own demo if the plugin's command-line options ask for it. Returns true if it
   * did, in which case the standard demo is skipped.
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

  /**
   * Prints the application's own results, below the summary that says whether the demo passed. Not
   * called with {@code --installation}.
   */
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
