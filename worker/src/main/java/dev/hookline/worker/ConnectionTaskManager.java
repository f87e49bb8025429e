package dev.hookline.worker;

import dev.hookline.clients.progress.CatchUp;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.ApiConnection;
import dev.hookline.task.PeriodicTask;
import dev.hookline.task.ScheduledTask;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the tasks of each connection: its reconcile, and those of the application. They start,
 * restart and stop as the connection appears, changes and disappears.
 */
final class ConnectionTaskManager implements PeriodicTask {

  static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final WorkerConfig config;
  private final Map<String, String> environment;
  private final ApplicationTasks application;
  private final CatchUp.Wait job;
  private final Map<ApiConnection, List<TaskRunner>> running = new ConcurrentHashMap<>();

  /** They outlive a restart of the tasks, because an interrupted round may still be sending. */
  private final Map<ConnectionStore.Key, Lock> locks = new ConcurrentHashMap<>();

  private String warning = "";

  ConnectionTaskManager(
      WorkerConfig config,
      Map<String, String> environment,
      ApplicationTasks application,
      CatchUp.Wait job) {
    this.config = config;
    this.environment = environment;
    this.application = application;
    this.job = job;
  }

  @Override
  public void runOnce() {
    Map<ConnectionStore.Key, ApiConnection> connections = new HashMap<>();
    warning = "";
    Optional<ConnectionStore> store = config.connections().map(ConnectionStore::new);
    for (ConnectionStore.Key key : store.map(ConnectionStore::keys).orElse(List.of())) {
      try {
        ApiConnection.ofFile(store.get(), key).ifPresent(file -> connections.put(key, file));
      } catch (SettingException e) {
        warning = e.getMessage();
      }
    }
    for (ApiConnection connection : List.copyOf(running.keySet())) {
      if (!connection.equals(connections.get(connection.key()))) {
        running.remove(connection).forEach(TaskRunner::close);
      }
    }
    for (ApiConnection connection : connections.values()) {
      running.computeIfAbsent(connection, this::start);
    }
  }

  private List<TaskRunner> start(ApiConnection connection) {
    List<ScheduledTask> tasks = new ArrayList<>(application.ofConnection().apply(connection));
    if (connection.isReconciled()) {
      Supplier<PeriodicTask> factory =
          () -> new ReconcileTask(config, connection, repositoriesOf(connection), job);
      tasks.add(
          new ScheduledTask(
              connection.taskName("reconcile"), factory, config.reconcile().interval()));
    }
    return tasks.stream()
        .map(
            task ->
                new TaskRunner(
                    task.name(),
                    () -> exclusive(connection, task.factory().get()),
                    task.interval()))
        .toList();
  }

  /** GitLab's tasks never overlap: each sends what is not stored, under ids of its own. */
  private PeriodicTask exclusive(ApiConnection connection, PeriodicTask task) {
    Lock lock = locks.computeIfAbsent(connection.key(), any -> new ReentrantLock());
    return connection.api() instanceof ApiConfig.GitLab
        ? new ExclusiveTask(lock, config.reconcile().interval(), task)
        : task;
  }

  /**
   * Named repositories replace the search for hooks, so they must not reach another organisation.
   */
  private List<String> repositoriesOf(ApiConnection connection) {
    WorkerConfig.Reconcile settings = config.reconcile();
    if (settings.repositories().isEmpty() || !Files.exists(settings.apis())) {
      return settings.repositories();
    }
    Optional<String> owner =
        Settings.loadPart(settings.apis(), ApiOrganisation.class, environment).org();
    return owner.map(connection.key().org()::equals).orElse(true)
        ? settings.repositories()
        : List.of();
  }

  /** The part of {@link ApiConfig} that the worker reads. */
  public record ApiOrganisation(Optional<String> org) {}

  Stream<TaskRunner> runners() {
    return running.values().stream().flatMap(List::stream);
  }

  @Override
  public String warning() {
    return warning;
  }

  @Override
  public void close() {
    runners().forEach(TaskRunner::close);
    running.clear();
  }
}
