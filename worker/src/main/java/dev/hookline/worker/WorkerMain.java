package dev.hookline.worker;

import dev.hookline.config.SettingException;
import io.javalin.util.JavalinException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Starts the worker from the command line: {@code WorkerMain --config FILE}. */
public final class WorkerMain {
  private static final int FAILED = 1;
  private static final int BAD_CONFIGURATION = 2;

  private WorkerMain() {}

  /** Runs until the process is stopped. */
  public static void main(String[] args) {
    // Not the default name: this jar is also on the class path of the CLI, which has its own.
    System.getProperties().putIfAbsent("log4j2.configurationFile", "worker-log4j2.xml");
    // A worker without one of its threads would look healthy and send nothing.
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
      WorkerConfig config = WorkerConfig.load(Path.of(args[1]), System.getenv());
      Worker worker = new Worker(config, config.loadApis(System.getenv()));
      Runtime.getRuntime().addShutdownHook(new Thread(worker::close, "stop"));
    } catch (SettingException | JavalinException e) {
      System.err.println("hookline worker: " + e.getMessage());
      System.exit(e instanceof SettingException ? BAD_CONFIGURATION : FAILED);
    }
  }
}
