package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.Sql;
import org.junit.jupiter.api.Test;

/** Tests that the row ids of jobs make use of the sorting key of {@code fact_workflow_jobs}. */
class JobsByQuarterIT extends FactStoreFixture {

  private static final String RUNS =
      """
      INSERT INTO workflow_runs (org, source, repo_id, run_id, attempt, status, conclusion)
      SELECT 'acme', 'github', 7, number + 1, 1, 'completed', 'success' FROM numbers(100)""";

  /** Inserts jobs, one of which ends every two hours. */
  private static final String JOBS =
      """
      INSERT INTO workflow_jobs (org, source, version, repo_id, run_id, attempt, id, name, status, conclusion,
          created_at, started_at, completed_at)
      WITH toDateTime({newest:String}, 'UTC') - number * 7200 AS at
      SELECT 'acme', 'github', {version:UInt64}, 7, number % 100 + 1, 1, number + 1, 'test', 'completed', 'success',
          at - 60, at - 60, at
      FROM numbers({jobs:UInt64})""";

  private static final Sql RECENT_JOBS =
      Sql.of(
          "SELECT count() AS jobs FROM v_workflow_jobs WHERE org = 'acme' AND finished_at > '2026-02-01'");

  @Test
  void aQueryOfRecentJobsSkipsEarlierQuartersAndMissesNoCorrection() {
    run(RUNS);
    insertJobs("2026-02-11", 10_000);
    assertThat(store.catchUp()).isEmpty();

    JsonNode result = writer.query(RECENT_JOBS);
    assertThat(result.at("/data/0/jobs").asInt()).isEqualTo(120);
    assertThat(result.at("/statistics/rows_read").asInt()).isBetween(120, 5_000);

    // The first correction stays in the quarter, and the second leaves it.
    for (String corrected : new String[] {"2026-01-31", "2024-06-01"}) {
      insertJobs(corrected, 20);
      assertThat(store.catchUp()).isEmpty();
      assertThat(writer.query(RECENT_JOBS).at("/data/0/jobs").asInt()).isEqualTo(100);
    }
    assertThat(run("SELECT count() FROM v_workflow_jobs")).containsExactly("10000");
  }

  private void insertJobs(String newestDay, long count) {
    writer.execute(
        Sql.of(JOBS).bind("newest", newestDay).bind("version", ++version).bind("jobs", count));
  }
}
