package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** Creates commands through the constructor that takes {@link CliContext}. */
public final class CommandFactory implements IFactory {

  private final IFactory defaultFactory = CommandLine.defaultFactory();
  private final CliContext context;

  /** Creates a factory that passes this context to every command. */
  public CommandFactory(CliContext context) {
    this.context = context;
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    Constructor<K> constructor;
    try {
      constructor = type.getDeclaredConstructor(CliContext.class);
    } catch (NoSuchMethodException e) {
      return defaultFactory.create(type);
    }
    constructor.setAccessible(true);
    try {
      return constructor.newInstance(context);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
