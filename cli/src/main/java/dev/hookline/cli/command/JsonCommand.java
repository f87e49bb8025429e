package dev.hookline.cli.command;

import dev.hookline.cli.Terminal;
import picocli.CommandLine.Option;

/** An {@link InstallationCommand} that also has the {@code --json} option. */
public abstract class JsonCommand extends InstallationCommand {
  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  protected boolean isJson() {
    return json;
  }

  /** Returns a terminal in JSON mode if {@code --json} was given, and in text mode otherwise. */
  protected Terminal terminal() {
    return context.terminal(json);
  }
}
