package dev.hookline.console;

import dev.hookline.clients.HttpCredentials;
import dev.hookline.config.Settings;
import dev.hookline.config.StackCredentials;
import dev.hookline.server.ServerMain;
import java.nio.file.Path;
import java.util.List;

/** Starts the console from the command line: {@code ConsoleMain --config FILE}. */
public final class ConsoleMain {

  private ConsoleMain() {}

  /** Runs the console until the process is stopped. */
  public static void main(String[] args) {
    ServerMain.run("console", List.of(args), ConsoleMain::start);
  }

  private static void start(Path file) {
    ConsoleConfig config = Settings.load(file, ConsoleConfig.class, System.getenv());
    StackCredentials.of(System.getenv())
        .ifPresent(
            stack ->
                HttpCredentials.useAll(config.flink(), config.admin(), config.worker(), stack));
    new ConsoleServer(config).start();
  }
}
