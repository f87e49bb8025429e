package dev.hookline.worker;

import dev.hookline.audit.AuditCheck;
import dev.hookline.reconciler.AcceptedEventsWait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/** Adds an application's tasks to the worker. Each worker has an instance of its own. */
public interface WorkerPlugin {
  /** The plugin of a worker without an application. */
  WorkerPlugin NONE = new WorkerPlugin() {};

  /**
   * Returns the tasks that write to ClickHouse. The worker calls this once, before any other
   * method, and starts the tasks only if it has the writer's password.
   */
  default List<ScheduledTask> tasks(WorkerConfig config) {
    return List.of();
  }

  /** Returns the tasks that run for as long as this connection exists unchanged. */
  default List<ScheduledTask> tasksOf(
      ApiConnection connection, WorkerConfig config, AcceptedEventsWait job) {
    return List.of();
  }

  /** Returns the check that follows each audit of new events. */
  default Optional<AuditCheck> auditCheck() {
    return Optional.empty();
  }

  /**
   * Returns the current values of further gauges. {@code /metrics} shows a name such as {@code
   * failed.scopes} as {@code hookline_worker_failed_scopes}.
   */
  default Map<String, Number> gauges() {
    return Map.of();
  }

  /** Loads the plugin that is on the class path, or returns {@link #NONE}. */
  static WorkerPlugin load() {
    return ServiceLoader.load(WorkerPlugin.class).findFirst().orElse(NONE);
  }
}
