package dev.hookline.application;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * An application on top of the pipeline's tables, such as the delivery metrics. The command, the
 * worker and the console find it with {@link ServiceLoader} if its jars are on their class path.
 * This is not a public API.
 *
 * <p>The default methods describe a pipeline without an application. Tables and views need no code:
 * see {@link dev.hookline.schema.ApplicationSchema}.
 */
public interface Application {

  /** The application of a pipeline that has none. */
  Application NONE = new Application() {};

  /** Returns the application on the class path, or {@link #NONE}. */
  static Application load() {
    return ServiceLoader.load(Application.class).findFirst().orElse(NONE);
  }

  /** Creates the background tasks for one worker. */
  default ApplicationTasks tasks(TaskContext context) {
    return ApplicationTasks.NONE;
  }

  /** Returns what the application adds to the console. */
  default ApplicationPages pages() {
    return ApplicationPages.NONE;
  }

  /** Returns the check of all of the application's tables, which ends {@code hookline audit}. */
  default Optional<AuditCheck> auditCheck() {
    return Optional.empty();
  }

  /** Queries the progress of all organisations. It needs only the analyst's privileges. */
  default ApplicationProgress progress(ClickHouseClient clickHouse) {
    return ApplicationProgress.NONE;
  }

  /** Returns the progress to report while ClickHouse does not respond. */
  default ApplicationProgress unknownProgress() {
    return ApplicationProgress.NONE;
  }

  /**
   * Detects whether a query overlaps with an update of the application's tables. Call this method
   * before the query, and run the returned check after it. Either step throws an {@link
   * UpdateInProgressException} if the query has to be repeated.
   *
   * @param tables the names of all tables that the query reads; extra names are allowed
   */
  default Runnable beginQuery(ClickHouseClient clickHouse, String org, Set<String> tables) {
    return () -> {};
  }
}
