package dev.hookline.console;

import dev.hookline.config.Settings;
import dev.hookline.server.ServerMain;
import java.util.List;

/** Starts the console from the command line: {@code ConsoleMain --config FILE}. */
public final class ConsoleMain {

  private ConsoleMain() {}

  /** Runs until the process is stopped. It has no state to save. */
  public static void main(String[] args) {
    ServerMain.run(
        "console",
        List.of(args),
        file ->
            new ConsoleServer(Settings.load(file, ConsoleConfig.class, System.getenv())).start());
  }
}
