package dev.hookline.metrics.worker;

import dev.hookline.clients.Sleeper;
import dev.hookline.config.Secret;
import dev.hookline.importer.gitea.CommitFetcher;
import dev.hookline.importer.gitea.GiteaApi;
import dev.hookline.importer.github.ParentFetcher;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.GitHubApi;
import dev.hookline.worker.PeriodicTask;
import dev.hookline.worker.WorkerConfig;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches commits with their real parents, for one organisation.
 *
 * @param fetch runs one round
 * @param problems returns a message for each repository that cannot be read
 */
record ParentsTask(Runnable fetch, Supplier<List<String>> problems) implements PeriodicTask {

  /** With about 50 requests in a round, the task uses an eighth of a token's 5,000 an hour. */
  static final Duration GITHUB_INTERVAL = Duration.ofMinutes(5);

  static final Duration GITEA_INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(ParentsTask.class);

  /** Fetches the commits where a link rests on a guess. */
  static ParentsTask ofGitHub(
      WorkerConfig config, String org, ApiConfig.GitHub github, Secret secret) {
    GitHubApi api = new GitHubApi(github, org, Sleeper.SYSTEM, LOG::info);
    ParentFetcher fetcher =
        new ParentFetcher(api, org, config.requireWriter(), config.gatewaySender(secret, LOG));
    return new ParentsTask(fetcher::run, fetcher::problems);
  }

  /** Fetches the commits that Gitea's pushes leave out. */
  static ParentsTask ofGitea(
      WorkerConfig config, String org, ApiConfig.Gitea gitea, Secret secret) {
    GiteaApi api = new GiteaApi(gitea, Sleeper.SYSTEM, LOG::info);
    CommitFetcher fetcher =
        new CommitFetcher(api, org, config.requireWriter(), config.gatewaySender(secret, LOG));
    return new ParentsTask(fetcher::run, fetcher::problems);
  }

  @Override
  public void runOnce() {
    fetch.run();
  }

  @Override
  public String warning() {
    return problems.get().stream().findFirst().orElse("");
  }
}
