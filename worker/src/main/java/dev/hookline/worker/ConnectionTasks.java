package dev.hookline.worker;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.importer.GatewaySender;
import dev.hookline.importer.Importer;
import dev.hookline.importer.JobWait;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.provider.gitea.GiteaProvider;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.gitlab.GitLabProvider;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of each connected GitHub and GitLab: its import, the fetch of real parents, and
 * reconcile if it has a webhook. They start, restart and stop as the connection's file appears,
 * changes and disappears.
 */
final class ConnectionTasks implements PeriodicTask {

  static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionTasks.class);
  private static final Duration PROGRESS_LOG_INTERVAL = Duration.ofSeconds(10);

  private record Running(Instant writtenAt, List<TaskRunner> runners) {}

  private final WorkerConfig config;
  private final ConnectionStore store;
  private final JobWait job;
  private final Map<ConnectionStore.Key, Running> running = new ConcurrentHashMap<>();

  /** They outlive a restart of the tasks, because an interrupted round may still be sending. */
  private final Map<ConnectionStore.Key, Lock> locks = new ConcurrentHashMap<>();

  private String warning = "";

  ConnectionTasks(WorkerConfig config, ConnectionStore store, Optional<OutboxDatabase> outbox) {
    this.config = config;
    this.store = store;
    this.job = new AcceptedEventsWait(config, outbox);
  }

  @Override
  public void runOnce() {
    List<ConnectionStore.Key> keys =
        store.keys().stream()
            .filter(
                key ->
                    key.source().equals(GitHubProvider.NAME)
                        || key.source().equals(GitLabProvider.NAME)
                        || key.source().equals(GiteaProvider.NAME))
            .toList();
    for (ConnectionStore.Key key : List.copyOf(running.keySet())) {
      if (!keys.contains(key) || !store.writtenAt(key).equals(running.get(key).writtenAt())) {
        running.remove(key).runners().forEach(TaskRunner::close);
      }
    }
    warning = "";
    for (ConnectionStore.Key key : keys) {
      try {
        running.computeIfAbsent(key, this::start);
      } catch (SettingException e) {
        warning = e.getMessage();
      }
    }
  }

  private Running start(ConnectionStore.Key key) {
    Instant writtenAt = store.writtenAt(key);
    if (key.source().equals(GiteaProvider.NAME)) {
      return new Running(writtenAt, startGitea(key));
    }
    ConnectionStore.Webhook webhook = store.webhook(key).orElseThrow();
    if (key.source().equals(GitLabProvider.NAME)) {
      return new Running(writtenAt, startGitLab(key, webhook));
    }
    ApiConfig.GitHub github = store.read(key, "api", ApiConfig.GitHub.class).orElseThrow();
    List<TaskRunner> runners = new ArrayList<>();
    runners.add(
        new TaskRunner(
            "import-" + key.org(), () -> importTask(key, webhook), ImportTask.POLL_INTERVAL));
    runners.add(
        new TaskRunner(
            "parents-" + key.org(),
            () -> ParentsTask.ofGitHub(config, key.org(), github, webhook.secrets().get(0)),
            ParentsTask.GITHUB_INTERVAL));
    if (webhook.url().isPresent()) {
      runners.add(
          new TaskRunner(
              "reconcile-" + key.org(),
              () -> ReconcileTask.ofGitHub(config, key.org(), github, List.of()),
              config.reconcile().interval()));
    }
    return new Running(writtenAt, runners);
  }

  /**
   * A GitLab that was connected without an access token has no tasks. The import and reconcile
   * never overlap: each sends what is not stored, under ids of its own.
   */
  private List<TaskRunner> startGitLab(ConnectionStore.Key key, ConnectionStore.Webhook webhook) {
    Optional<ApiConfig.GitLab> gitlab = store.read(key, "api", ApiConfig.GitLab.class);
    List<TaskRunner> runners = new ArrayList<>();
    Lock lock = locks.computeIfAbsent(key, any -> new ReentrantLock());
    if (gitlab.isPresent()) {
      runners.add(
          new TaskRunner(
              "import-gitlab-" + key.org(),
              () ->
                  new ExclusiveTask(lock, config.reconcile().interval(), importTask(key, webhook)),
              ImportTask.POLL_INTERVAL));
    }
    if (gitlab.isPresent() && webhook.url().isPresent()) {
      runners.add(
          new TaskRunner(
              "reconcile-gitlab-" + key.org(),
              () ->
                  new ExclusiveTask(
                      lock,
                      config.reconcile().interval(),
                      ReconcileTask.ofGitLab(
                          config, key.org(), gitlab.get(), webhook.secrets().get(0), job)),
              config.reconcile().interval()));
    }
    return runners;
  }

  /** A Gitea that was connected without an access token has no task. */
  private List<TaskRunner> startGitea(ConnectionStore.Key key) {
    Optional<ApiConfig.Gitea> gitea = store.read(key, "api", ApiConfig.Gitea.class);
    if (gitea.isEmpty()) {
      return List.of();
    }
    Secret secret = store.webhook(key).orElseThrow().secrets().get(0);
    return List.of(
        new TaskRunner(
            "commits-gitea-" + key.org(),
            () -> ParentsTask.ofGitea(config, key.org(), gitea.get(), secret),
            ParentsTask.GITEA_INTERVAL));
  }

  private PeriodicTask importTask(ConnectionStore.Key key, ConnectionStore.Webhook webhook) {
    ClickHouseClient writer = config.requireWriter();
    GatewaySender gateway = config.gatewaySender(webhook.secrets().get(0), LOG);
    Importer importer =
        new Importer(
            key.org(), writer, gateway, store.file(key, "journal"), LOG::warn, progressLog());
    return new ImportTask(
        store, key, importer, job, config.imports().interval(), Clock.systemUTC());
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
    return running.values().stream().flatMap(tasks -> tasks.runners().stream());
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
