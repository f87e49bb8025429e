package dev.hookline.cli.command;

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
public final class CompletionCommand extends ContextCommand implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    context.out().println(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
  }
}
