package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.ConnectionStore;
import dev.hookline.importer.ImportCheckpoint;
import dev.hookline.importer.ImportPlan;
import dev.hookline.importer.Importer;
import dev.hookline.importer.JobWait;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.importer.api.GitLabApi;
import dev.hookline.importer.github.GitHubImport;
import dev.hookline.importer.gitlab.GitLabImport;
import dev.hookline.provider.gitlab.GitLabProvider;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports a connected GitHub or GitLab: everything at first, then what has changed. An import is
 * due after the interval, and a full one after each {@code hookline connect}.
 */
final class ImportTask implements PeriodicTask {

  static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(ImportTask.class);

  /** With webhooks, an import only fills what reconcile cannot. */
  private static final Duration INTERVAL_WITH_WEBHOOKS = Duration.ofDays(1);

  /**
   * Replaces the provider's days of redelivery if the connection has no webhook. Otherwise one
   * delivery of the past, such as a ping, would leave the last days to a reconcile that never runs.
   */
  private static final Duration WINDOW_WITHOUT_WEBHOOKS = Duration.ofMinutes(10);

  private final ConnectionStore store;
  private final ConnectionStore.Key key;
  private final Importer importer;
  private final JobWait job;
  private final Duration interval;
  private final Clock clock;

  ImportTask(
      ConnectionStore store,
      ConnectionStore.Key key,
      Importer importer,
      JobWait job,
      Duration interval,
      Clock clock) {
    this.store = store;
    this.key = key;
    this.importer = importer;
    this.job = job;
    this.interval = interval;
    this.clock = clock;
  }

  @Override
  public void runOnce() throws InterruptedException {
    boolean hasWebhook = store.webhook(key).orElseThrow().url().isPresent();
    Optional<ImportCheckpoint> checkpoint = ImportCheckpoint.read(store, key);
    Instant start = clock.instant();
    if (checkpoint.isPresent() && !isDue(checkpoint.get(), hasWebhook, start)) {
      return;
    }
    ImportPlan plan = plan(hasWebhook);
    job.await();
    Importer.Result result;
    try {
      if (checkpoint.isPresent() && wasConnectedAfter(checkpoint.get())) {
        importer.forgetLastImport(); // The new access may show objects that were skipped.
      }
      result = importer.run(plan);
    } catch (IOException e) {
      throw HooklineException.error("cannot use the import's journal: " + e, e);
    }
    LOG.info("imported {} events of {}, until {}", result.sent(), key.org(), result.until());
    new ImportCheckpoint(
            start,
            result.until(),
            Math.toIntExact(result.sent()),
            result.skipped().stream()
                .findFirst()
                .map(first -> "skipped " + result.skipped().size() + ", such as " + first))
        .write(store, key);
  }

  private boolean isDue(ImportCheckpoint checkpoint, boolean hasWebhook, Instant now) {
    Duration pause = hasWebhook ? INTERVAL_WITH_WEBHOOKS : interval;
    return wasConnectedAfter(checkpoint) || !now.isBefore(checkpoint.startedAt().plus(pause));
  }

  private boolean wasConnectedAfter(ImportCheckpoint checkpoint) {
    return store.writtenAt(key).isAfter(checkpoint.startedAt());
  }

  private ImportPlan plan(boolean hasWebhook) {
    ImportPlan plan = key.source().equals(GitLabProvider.NAME) ? planGitLab() : planGitHub();
    return hasWebhook
        ? plan
        : new ImportPlan(
            plan.keys(), plan.now(), WINDOW_WITHOUT_WEBHOOKS, plan.steps(), plan.ping());
  }

  private ImportPlan planGitHub() {
    ApiConfig.GitHub github = store.read(key, "api", ApiConfig.GitHub.class).orElseThrow();
    GitHubApi api = new GitHubApi(github, key.org(), Sleeper.SYSTEM, LOG::info);
    return GitHubImport.plan(api, List.of(), Instant.EPOCH, /* jobs= */ false);
  }

  private ImportPlan planGitLab() {
    ApiConfig.GitLab gitlab = store.read(key, "api", ApiConfig.GitLab.class).orElseThrow();
    GitLabApi api = new GitLabApi(gitlab, key.org(), Sleeper.SYSTEM, LOG::info);
    return GitLabImport.plan(api, List.of(), Instant.EPOCH, /* jobs= */ false);
  }

  @Override
  public String warning() {
    return ImportCheckpoint.read(store, key)
        .flatMap(ImportCheckpoint::skipped)
        .map(
            skipped ->
                skipped + "; fix that, then run 'hookline connect " + key.source() + "' again")
        .orElse("");
  }
}
