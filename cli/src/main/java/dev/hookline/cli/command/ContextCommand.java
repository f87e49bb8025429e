package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;

/** The base class of commands that need the {@link CliContext}. */
public abstract class ContextCommand {

  /** The command's context, which {@link CommandFactory} sets before picocli parses the options. */
  protected CliContext context;
}
