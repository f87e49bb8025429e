package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/**
 * Instantiates commands for picocli, and gives them the {@link CliContext}. An {@link
 * InstallationCommand} receives it in a field, and other commands through their constructor.
 */
public final class CommandFactory implements IFactory {

  private final IFactory defaultFactory = CommandLine.defaultFactory();
  private final CliContext context;

  public CommandFactory(CliContext context) {
    this.context = context;
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    Constructor<K> constructor;
    try {
      constructor = type.getDeclaredConstructor(CliContext.class);
    } catch (NoSuchMethodException e) {
      K created = defaultFactory.create(type);
      if (created instanceof InstallationCommand command) {
        command.context = context;
      }
      return created;
    }
    constructor.setAccessible(true);
    try {
      return constructor.newInstance(context);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
