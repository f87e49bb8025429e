package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Combines the runs of a commit. */
class CommitChecksIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String RUNS =
      """
      INSERT INTO fact_workflow_runs (org, row_id, started_at, head_sha, run_id, attempt, event, conclusion, run_seconds)
      SELECT 'acme', c2 * 10 + c3, '2026-02-10', * FROM VALUES(
          ('passed again', 1, 1, 'push', 'failure', 900), ('passed again', 1, 2, 'push', 'success', 600),
          ('runs again', 2, 1, 'push', 'failure', 900), ('runs again', 2, 2, 'push', NULL, NULL),
          ('failed', 3, 1, 'merge_group', 'timed_out', 60), ('failed', 4, 1, 'merge_group', 'cancelled', 70),
          ('hung', 5, 1, 'pull_request_target', 'success', 5), ('hung', 6, 1, 'pull_request', 'cancelled', 21600),
          ('unapproved', 7, 1, 'pull_request_target', 'success', 5), ('unapproved', 8, 1, 'pull_request', 'action_required', 0),
          ('skipped', 9, 1, 'push', 'skipped', 1),
          ('passed', 10, 1, 'push', 'skipped', 1), ('passed', 11, 1, 'push', 'success', 300),
          ('passed', 12, 1, 'schedule', 'failure', 999), ('only manual', 13, 1, 'workflow_dispatch', 'success', 9))
      """;

  private static ClickHouseClient client;

  @BeforeAll
  static void insert() {
    client = MigratedDatabase.empty(SERVERS.clickHouse()).writer();
    client.text(RUNS, "TSV");
  }

  @Test
  void theWorstLastAttemptDecides() {
    assertThat(
            client.strings(
                Sql.of(
                    "SELECT toString((head_sha, succeeded, run_seconds, run_id)) FROM v_commit_checks")))
        .containsExactlyInAnyOrder(
            "('passed again',true,900,1)",
            "('runs again',NULL,NULL,2)",
            "('failed',false,70,3)",
            "('hung',NULL,21600,6)",
            "('unapproved',NULL,5,8)",
            "('skipped',NULL,1,9)",
            "('passed',true,300,11)");
  }

  @Test
  void theSuccessRateNamesTheCancelledCommits() {
    ResultTable tiles =
        new PanelReader(client, PeopleVisibility.HIDDEN)
            .panel(Panels.all().get("ci-summary"), PanelsIT.filter("acme"));

    assertThat(tiles.rows().get(1).get(2).text())
        .isEqualTo("2 of 3 commits, 1 after a re-run; 1 more cancelled");
  }
}
