package dev.hookline.cli.command;

import dev.hookline.cli.Terminal;
import picocli.CommandLine.Option;

/** A command that also has {@code --json}. */
public abstract class JsonCommand extends InstallationCommand {
  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  /** Returns the terminal for the chosen output. */
  protected Terminal terminal() {
    return context.terminal(json);
  }
}
