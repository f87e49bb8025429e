package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.importer.reconcile.Reconciler;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does what {@code hookline reconcile github} does, for one organisation. */
final class ReconcileTask implements PeriodicTask {

  private static final Logger LOG = LoggerFactory.getLogger(ReconcileTask.class);

  private final String org;
  private final GitHubApi api;
  private final ClickHouseClient writer;
  private final List<String> repositories;
  private String warning = "";

  ReconcileTask(
      WorkerConfig config, String org, ApiConfig.GitHub github, List<String> repositories) {
    this.org = org;
    if (!EventIdentity.isOrg(org)) {
      throw HooklineException.error(
          "HOOKLINE_ORG must be 1 to 64 of a-z, 0-9, _ and -; got '" + org + "'");
    }
    api = new GitHubApi(github, org, Sleeper.SYSTEM, LOG::info);
    writer = config.requireWriter();
    this.repositories = repositories;
  }

  @Override
  public void runOnce() {
    Reconciler.Result result = new Reconciler(api, org, writer, Sleeper.SYSTEM).run(repositories);
    LOG.info(
        "compared {} deliveries, requested {} redeliveries",
        result.compared(),
        result.redelivered());
    result.problems().forEach(LOG::warn);
    warning = result.problems().stream().findFirst().orElse("");
  }

  @Override
  public String warning() {
    return warning;
  }
}
