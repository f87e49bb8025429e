package dev.hookline.worker;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.importer.Importer;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.reconciler.GatewaySender;
import dev.hookline.reconciler.JobWait;
import dev.hookline.reconciler.api.ApiConfig;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of each connection: its import, reconcile and the fetch of commits. They start,
 * restart and stop as the connection appears, changes and disappears.
 */
final class ConnectionTasks implements PeriodicTask {

  static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionTasks.class);
  private static final Duration PROGRESS_LOG_INTERVAL = Duration.ofSeconds(10);

  private final WorkerConfig config;
  private final RemovedSettings removedSettings;
  private final JobWait job;
  private final Map<ApiConnection, List<TaskRunner>> running = new ConcurrentHashMap<>();

  /** They outlive a restart of the tasks, because an interrupted round may still be sending. */
  private final Map<ConnectionStore.Key, Lock> locks = new ConcurrentHashMap<>();

  private String warning = "";

  ConnectionTasks(WorkerConfig config, RemovedSettings removedSettings, JobWait job) {
    this.config = config;
    this.removedSettings = removedSettings;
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
    if (warning.isEmpty()) {
      warning = removedSettings.warning(connections.keySet());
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
    String org = connection.key().org();
    Secret secret = connection.secret();
    String source = connection.key().source();
    String suffix = (source.equals(GitHubProvider.NAME) ? "" : "-" + source) + "-" + org;
    if (connection.api() instanceof ApiConfig.Gitea gitea) {
      Supplier<PeriodicTask> task = () -> ParentsTask.ofGitea(config, org, gitea, secret);
      return List.of(new TaskRunner("commits" + suffix, task, ParentsTask.GITEA_INTERVAL));
    }
    List<TaskRunner> runners = new ArrayList<>();
    Supplier<PeriodicTask> imports = () -> exclusive(connection, importTask(connection));
    runners.add(new TaskRunner("import" + suffix, imports, ImportTask.POLL_INTERVAL));
    if (connection.hasWebhook()) {
      Supplier<PeriodicTask> task = () -> exclusive(connection, reconcileTask(connection));
      runners.add(new TaskRunner("reconcile" + suffix, task, config.reconcile().interval()));
    }
    if (connection.api() instanceof ApiConfig.GitHub github) {
      Supplier<PeriodicTask> task = () -> ParentsTask.ofGitHub(config, org, github, secret);
      runners.add(new TaskRunner("parents" + suffix, task, ParentsTask.GITHUB_INTERVAL));
    }
    return runners;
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
  private PeriodicTask reconcileTask(ApiConnection connection) {
    List<String> repositories =
        removedSettings.covers(connection.key().org())
            ? config.reconcile().repositories()
            : List.of();
    return new ReconcileTask(config, connection, repositories, job);
  }

  private PeriodicTask importTask(ApiConnection connection) {
    ConnectionStore journals =
        new ConnectionStore(config.imports().journals().or(config::connections).orElseThrow());
    Path journal = journals.file(connection.key(), "journal");
    GatewaySender gateway = config.gatewaySender(connection.secret(), LOG);
    String org = connection.key().org();
    Importer importer =
        new Importer(org, config.requireWriter(), gateway, journal, LOG::warn, progressLog());
    return new ImportTask(
        connection, journals, importer, job, config.imports().interval(), Clock.systemUTC());
  }

  /** An import reports each event that it sends, which is too much for the log. */
  private static Consumer<String> progressLog() {
    AtomicLong nextNanos = new AtomicLong(System.nanoTime());
    return line -> {
      if (System.nanoTime() - nextNanos.get() >= 0) {
        nextNanos.set(System.nanoTime() + PROGRESS_LOG_INTERVAL.toNanos());
        LOG.info(line);
      }
    };
  }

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
