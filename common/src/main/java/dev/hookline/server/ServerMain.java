package dev.hookline.server;

import dev.hookline.config.SettingException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The shared main method of the servers. It parses {@code --config FILE}, and if the start fails,
 * prints one line and exits with an error code.
 */
public final class ServerMain {
  /**
   * The exit code of a server that cannot start or continue, unless the cause is an invalid
   * setting.
   */
  public static final int EXIT_FAILED = 1;

  private static final int EXIT_INVALID_SETTING = 2;

  private ServerMain() {}

  /**
   * Starts a server, or exits if it cannot start.
   *
   * @param name such as {@code gateway}
   * @param start receives the settings file, and returns when the server listens
   */
  public static void run(String name, List<String> arguments, Consumer<Path> start) {
    try {
      if (arguments.size() != 2 || !arguments.get(0).equals("--config")) {
        throw new SettingException("command line", "must be --config FILE");
      }
      start.accept(Path.of(arguments.get(1)));
    } catch (SettingException | StartException e) {
      System.err.println("hookline " + name + ": " + e.getMessage());
      System.exit(e instanceof SettingException ? EXIT_INVALID_SETTING : EXIT_FAILED);
    }
  }
}
