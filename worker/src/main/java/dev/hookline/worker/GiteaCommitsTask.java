package dev.hookline.worker;

import dev.hookline.clients.Sleeper;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.importer.GatewaySender;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.GiteaApi;
import dev.hookline.importer.gitea.CommitFetcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the commits that Gitea's pushes leave out, for one organisation. */
final class GiteaCommitsTask implements PeriodicTask {
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final Logger LOG = LoggerFactory.getLogger(GiteaCommitsTask.class);

  private final CommitFetcher fetcher;

  private GiteaCommitsTask(
      WorkerConfig config, String org, ApiConfig.Gitea gitea, Secret webhookSecret) {
    fetcher =
        new CommitFetcher(
            new GiteaApi(gitea, Sleeper.SYSTEM, LOG::info),
            org,
            config.requireWriter(),
            new GatewaySender(
                config.imports().gateway(), webhookSecret, Sleeper.SYSTEM, LOG::info));
  }

  /** Starts the task of a connection, unless the connection has no access token. */
  static List<TaskRunner> start(
      WorkerConfig config, ConnectionStore store, ConnectionStore.Key key) {
    Optional<ApiConfig.Gitea> gitea = store.read(key, "api", ApiConfig.Gitea.class);
    if (gitea.isEmpty()) {
      return List.of();
    }
    Secret secret = store.webhook(key).orElseThrow().secrets().get(0);
    return List.of(
        new TaskRunner(
            "commits-gitea-" + key.org(),
            () -> new GiteaCommitsTask(config, key.org(), gitea.get(), secret),
            INTERVAL,
            Duration.ZERO));
  }

  @Override
  public void runOnce() {
    fetcher.run();
  }

  @Override
  public String warning() {
    return fetcher.problems().stream().findFirst().orElse("");
  }
}
