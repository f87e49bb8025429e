package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code hookline completion}: prints the shell completion script that picocli generates. */
@Command(
    name = "completion",
    description = "Print the tab completion script for bash and zsh.",
    footer = {"", "Use it with: source <(hookline completion)"},
    mixinStandardHelpOptions = true)
public final class CompletionCommand implements Runnable {

  private final CliContext context;

  @Spec private CommandSpec spec;

  CompletionCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    context.out().println(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
  }
}
