package dev.hookline.outbox;

import dev.hookline.contract.settings.SettingException;
import io.javalin.util.JavalinException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Starts the dispatcher from the command line: {@code DispatcherMain --config FILE}. */
public final class DispatcherMain {
  private static final int FAILED = 1;
  private static final int BAD_CONFIGURATION = 2;

  private DispatcherMain() {}

  /** Runs until the process is stopped. */
  public static void main(String[] args) {
    // The gateway has this jar too, and must find its own log4j2.xml.
    System.getProperties().putIfAbsent("log4j2.configurationFile", "dispatcher-log4j2.xml");
    // A dispatcher without one of its threads would look healthy and send nothing.
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, error) -> {
          LoggerFactory.getLogger(DispatcherMain.class)
              .error("thread {} has died", thread.getName(), error);
          Runtime.getRuntime().halt(FAILED);
        });
    try {
      if (args.length != 2 || !args[0].equals("--config")) {
        throw new SettingException("command line", "must be --config FILE");
      }
      Dispatcher dispatcher =
          new Dispatcher(DispatcherConfig.load(Path.of(args[1]), System.getenv()));
      Runtime.getRuntime().addShutdownHook(new Thread(dispatcher::close, "stop"));
    } catch (SettingException | JavalinException e) {
      System.err.println("hookline dispatcher: " + e.getMessage());
      System.exit(e instanceof SettingException ? BAD_CONFIGURATION : FAILED);
    }
  }
}
