package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a report without a repository is matched to the repository that has its commit. */
class ReportSelectionIT extends FactStoreFixture {

  @Test
  void aReportBelongsToTheOnlyRepositoryWithItsCommitInAnyOrderOfArrival() {
    String sha = "abcdef12" + "0".repeat(32);
    String rows =
        "SELECT repo_id, is_repository_guessed FROM fact_deployments FINAL ORDER BY deployment_id";
    insert(report("1", "shop-prod", "abcdef12"));
    store.update();
    assertThat(run(rows)).containsExactly("0\tfalse");

    insert(push(origin(), 7, sha));
    assertThat(store.catchUp()).isEmpty();
    assertThat(run(rows)).as("the commit is late").containsExactly("7\ttrue");

    Origin git = new Origin("acme", "git", "import", 1);
    insert(new Repository(git, 90, "acme/shop", "main"), push(git, 90, sha));
    insert(new Repository(origin(), 8, "acme/mirror", "main"), push(origin(), 8, "abcdef1f"));
    insert(report("2", "shop-prod", sha), report("3", "shop", sha));
    assertThat(store.catchUp()).isEmpty();
    assertThat(run(rows))
        .as("neither a clone nor a similar hash is a second repository")
        .containsExactly("7\ttrue", "7\ttrue", "7\tfalse");
    assertCurrent();

    insert(push(origin(), 8, sha));
    assertThat(store.catchUp()).isEmpty();
    assertThat(run(rows)).as("a mirror").containsExactly("0\tfalse", "0\tfalse", "7\tfalse");
    assertCurrent();
  }

  @Test
  void matchingACommitAndItsReportDoesNotReadTheHistory() {
    for (String columns :
        List.of(
            "commits (org, source, event_id, sha)",
            "pushes (org, source, event_id, after_sha)",
            "pull_requests (org, source, number, merge_commit_sha)",
            "deployment_reports (org, source, id, commit)")) {
      run(
          "INSERT INTO %s SELECT 'acme', 'github', number, lower(hex(SHA1(toString(number)))) FROM numbers(100000)"
              .formatted(columns));
    }
    insert(report("new", "shop-prod", "abcdef12"));
    ClickHouseClient limited = writer.withSettings(Map.of("max_rows_to_read", "90000"));
    InsertFinder log = new InsertFinder(limited);
    FeedPosition beforePush = FeedPosition.read(limited);
    insert(push(origin(), 7, "abcdef1234"));

    ChangedIds ids =
        ChangedIds.sum(
            log.objects(beforePush, FeedPosition.read(limited)).stream()
                .map(InsertFinder.InsertedRows::ids));

    assertThat(
            new ObjectReader(limited, "acme", bytes -> {})
                .read(DeploymentReport.class, ReportSelection.condition(ids)))
        .extracting(DeploymentReport::repository)
        .containsExactly(" in github:7");
  }

  private DeploymentReport report(String id, String service, String commit) {
    Origin api = new Origin("acme", "api", "e" + ++version, version);
    return new DeploymentReport(
        api, id, service, "", commit, "production", "success", TIME, "", "", Instant.EPOCH);
  }

  private static Push push(Origin origin, long repoId, String sha) {
    return new Push(
        origin, repoId, "main", false, true, TIME, "", sha, true, false, false, false, "", false,
        0);
  }
}
