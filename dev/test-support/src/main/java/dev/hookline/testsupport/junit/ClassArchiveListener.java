package dev.hookline.testsupport.junit;

import dev.hookline.standalone.servers.launch.ClassArchive;
import java.nio.file.Path;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Builds the class data archives of Kafka and Flink while the tests run, because most tests start
 * these servers without {@code hookline up}, which builds the archives for users.
 */
public final class ClassArchiveListener implements TestExecutionListener {
  private static final long INTERVAL_MILLIS = 5_000;

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    Path libs = Path.of(System.getProperty("hookline.dist", ""), "lib");
    TimerTask task =
        new TimerTask() {
          @Override
          public void run() {
            List.of("kafka", "flink").forEach(name -> build(ClassArchive.of(libs.resolve(name))));
          }
        };
    new Timer("class-archives", true).schedule(task, INTERVAL_MILLIS, INTERVAL_MILLIS);
  }

  /** Builds only once a list has stopped growing, which means that its server has started. */
  private static void build(ClassArchive archive) {
    long limit = System.currentTimeMillis() - INTERVAL_MILLIS;
    if (archive.recordings().stream().anyMatch(list -> list.toFile().lastModified() < limit)) {
      archive.build();
    }
  }
}
