package dev.hookline.worker;

import dev.hookline.config.SettingException;
import io.javalin.util.JavalinException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Starts the dispatcher from the command line: {@code WorkerMain --config FILE}. */
public final class WorkerMain {
  private static final int FAILED = 1;
  private static final int BAD_CONFIGURATION = 2;

  private WorkerMain() {}

  /** Runs until the process is stopped. */
  public static void main(String[] args) {
    // The gateway has this jar too, and must find its own log4j2.xml.
    System.getProperties().putIfAbsent("log4j2.configurationFile", "worker-log4j2.xml");
    // A dispatcher without one of its threads would look healthy and send nothing.
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, error) -> {
          LoggerFactory.getLogger(WorkerMain.class)
              .error("thread {} has died", thread.getName(), error);
          Runtime.getRuntime().halt(FAILED);
        });
    try {
      if (args.length != 2 || !args[0].equals("--config")) {
        throw new SettingException("command line", "must be --config FILE");
      }
      Dispatcher dispatcher = new Dispatcher(WorkerConfig.load(Path.of(args[1]), System.getenv()));
      Runtime.getRuntime().addShutdownHook(new Thread(dispatcher::close, "stop"));
    } catch (SettingException | JavalinException e) {
      System.err.println("hookline dispatcher: " + e.getMessage());
      System.exit(e instanceof SettingException ? BAD_CONFIGURATION : FAILED);
    }
  }
}
