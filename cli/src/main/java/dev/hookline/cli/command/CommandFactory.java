package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** Instantiates commands for picocli, and gives each {@link ContextCommand} its context. */
public final class CommandFactory implements IFactory {

  private final IFactory defaultFactory = CommandLine.defaultFactory();
  private final CliContext context;

  public CommandFactory(CliContext context) {
    this.context = context;
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    K created = defaultFactory.create(type);
    if (created instanceof ContextCommand command) {
      command.context = context;
    }
    return created;
  }
}
