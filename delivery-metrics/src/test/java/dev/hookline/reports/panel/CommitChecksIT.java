package dev.hookline.reports.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests how the CI runs of a commit are combined into one result. */
class CommitChecksIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String RUNS =
      """
      INSERT INTO fact_workflow_runs (org, row_id, started_at, head_sha, run_id, attempt, event, conclusion, run_seconds, workflow)
      SELECT 'acme', c2 * 10 + c3, '2026-02-10', *, toString(c2) FROM VALUES(
          ('passed again', 1, 1, 'push', 'failure', 900), ('passed again', 1, 2, 'push', 'success', 600),
          ('runs again', 2, 1, 'push', 'failure', 900), ('runs again', 2, 2, 'push', NULL, NULL),
          ('failed', 3, 1, 'merge_group', 'timed_out', 60), ('failed', 4, 1, 'merge_group', 'cancelled', 70),
          ('hung', 5, 1, 'pull_request_target', 'success', 5), ('hung', 6, 1, 'pull_request', 'cancelled', 21600),
          ('unapproved', 7, 1, 'pull_request_target', 'success', 5), ('unapproved', 8, 1, 'pull_request', 'action_required', 0),
          ('no jobs', 14, 1, 'push', 'failure', NULL), ('no jobs', 14, 2, 'push', 'success', 20),
          ('skipped', 9, 1, 'push', 'skipped', 1),
          ('passed', 10, 1, 'push', 'skipped', 1), ('passed', 11, 1, 'push', 'success', 300),
          ('passed', 12, 1, 'schedule', 'failure', 999), ('only manual', 13, 1, 'workflow_dispatch', 'success', 9))
      """;

  /**
   * Runs that were repeated for the same commit. The third value is the minute in which the attempt
   * started.
   */
  private static final String REPEATED_RUNS =
      """
      INSERT INTO fact_workflow_runs (org, row_id, workflow, started_at, head_sha, run_id, attempt, workflow_id, event, conclusion, run_seconds)
      SELECT 'repeats', c2 * 10 + c4, 'CI', toDateTime('2026-02-10') + c3 * 60, * EXCEPT c3 FROM VALUES(
          ('edited', 1, 0, 1, 7, 'pull_request', 'failure', 90), ('edited', 2, 5, 1, 7, 'pull_request', 'success', 10),
          ('broke', 3, 0, 1, 7, 'push', 'success', 90), ('broke', 4, 5, 1, 7, 'push', 'failure', 10),
          ('same time', 5, 0, 1, 7, 'push', 'cancelled', 1), ('same time', 6, 0, 1, 7, 'push', 'success', 10),
          ('end lost', 7, 0, 1, 7, 'push', NULL, NULL), ('end lost', 8, 5, 1, 7, 'push', 'success', 10),
          ('runs', 9, 0, 1, 7, 'push', 'failure', 90), ('runs', 10, 5, 1, 7, 'push', NULL, NULL),
          ('then skipped', 11, 0, 1, 7, 'push', 'failure', 90), ('then skipped', 12, 5, 1, 7, 'push', 'skipped', 1),
          ('other event', 13, 0, 1, 7, 'push', 'failure', 90), ('other event', 14, 5, 1, 7, 'pull_request', 'success', 10),
          ('same name', 15, 0, 1, 7, 'push', 'failure', 90), ('same name', 16, 5, 1, 8, 'push', 'success', 10),
          ('gitea', 17, 0, 1, 0, 'pull_request_sync', 'failure', 90), ('gitea', 18, 5, 1, 0, 'pull_request', 'success', 10),
          ('re-run', 19, 0, 1, 7, 'push', 'cancelled', 1), ('re-run', 20, 5, 1, 7, 'push', 'failure', 90),
          ('re-run', 19, 9, 2, 7, 'push', 'success', 10))
      """;

  private static ClickHouseClient client;

  @BeforeAll
  static void insert() {
    client = MigratedDatabase.empty(SERVERS.clickHouse()).writer();
    client.text(RUNS, "TSV");
    client.text(REPEATED_RUNS, "TSV");
  }

  @Test
  void aFailedCommitIsListedFirst() {
    PanelFilter filter =
        PanelFilter.of(
            "acme", Instant.parse("2026-02-01T00:00:00Z"), Instant.parse("2026-03-01T00:00:00Z"));
    for (String metric : List.of("success-rate", "checked-commits")) {
      ExplanationResult result =
          new PanelReader(client, PeopleVisibility.HIDDEN)
              .explain(Panels.explanations().get(metric), filter, "", 1);

      assertThat(result.table().rows().get(0).get(0).text()).as(metric).isEqualTo("@failed");
    }
  }

  @Test
  void aCommitWithAnUnknownRunTimeIsLeftOutOfTheMedianWithAReason() {
    PanelFilter filter =
        PanelFilter.of(
            "acme", Instant.parse("2026-02-01T00:00:00Z"), Instant.parse("2026-03-01T00:00:00Z"));
    PanelReader reader = new PanelReader(client, PeopleVisibility.HIDDEN);

    assertThat(reader.panel(Panels.all().get("ci-summary"), filter).rows().get(2).get(2).text())
        .isEqualTo("median of 2 successful commits; 1 more whose jobs are not known");
    assertThat(reader.explain(Panels.explanations().get("run-time"), filter, "", 1).notCounted())
        .contains("1 jobs not known");
  }

  @Test
  void theWorstLastAttemptDecides() {
    assertThat(
            client.strings(
                Sql.of(
                    "SELECT toString((head_sha, succeeded, run_seconds, run_id)) FROM v_commit_checks WHERE org = 'acme'")))
        .containsExactlyInAnyOrder(
            "('passed again',true,900,1)",
            "('runs again',NULL,NULL,2)",
            "('failed',false,70,3)",
            "('hung',NULL,21600,6)",
            "('unapproved',NULL,5,8)",
            "('no jobs',true,NULL,14)",
            "('skipped',NULL,1,9)",
            "('passed',true,300,11)");
  }

  @Test
  void theNewestRunOfAWorkflowAndEventDecidesUnlessItWasSkipped() {
    String query =
        """
        SELECT toString((head_sha, conclusion, run_seconds, run_id)) FROM v_commit_checks
        WHERE org = 'repeats' AND runs = 2 AND checked_at = toDateTime('2026-02-10')""";
    assertThat(client.strings(Sql.of(query)))
        .containsExactlyInAnyOrder(
            "('edited','success',10,2)",
            "('broke','failure',10,4)",
            "('same time','success',10,6)",
            "('end lost','success',10,8)",
            "('runs','unfinished',NULL,10)",
            "('then skipped','failure',90,11)",
            "('other event','failure',90,13)",
            "('same name','failure',90,15)",
            "('gitea','success',10,18)",
            "('re-run','success',10,19)");
  }

  @Test
  void theSuccessRateNamesTheCancelledCommits() {
    ResultTable tiles =
        new PanelReader(client, PeopleVisibility.HIDDEN)
            .panel(Panels.all().get("ci-summary"), PanelsIT.filter("acme"));

    assertThat(tiles.rows().get(1).get(2).text())
        .isEqualTo("3 of 4 commits, 2 after a re-run; 1 more cancelled");
  }
}
