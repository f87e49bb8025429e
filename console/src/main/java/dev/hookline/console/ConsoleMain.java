package dev.hookline.console;

import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import io.javalin.util.JavalinException;
import java.nio.file.Path;

/** Starts the console from the command line: {@code ConsoleMain --config FILE}. */
public final class ConsoleMain {
  private static final int CANNOT_START = 1;
  private static final int BAD_CONFIGURATION = 2;

  private ConsoleMain() {}

  /** Runs until the process is stopped. It has no state to save. */
  public static void main(String[] args) {
    try {
      if (args.length != 2 || !args[0].equals("--config")) {
        throw new SettingException("command line", "must be --config FILE");
      }
      new ConsoleServer(Settings.load(Path.of(args[1]), ConsoleConfig.class, System.getenv()))
          .start();
    } catch (SettingException | JavalinException e) {
      System.err.println("hookline console: " + e.getMessage());
      System.exit(e instanceof SettingException ? BAD_CONFIGURATION : CANNOT_START);
    }
  }
}
