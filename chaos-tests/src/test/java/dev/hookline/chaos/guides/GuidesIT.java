package dev.hookline.chaos.guides;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.stack.RunningStack;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of the guides on one stack, which is started from the release archive without
 * the delivery metrics. {@link GuideShell} describes how a guide is run.
 */
class GuidesIT {
  private static GuideShell shell;

  @BeforeAll
  static void up(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    shell = new GuideShell(directory);
  }

  @AfterAll
  static void down() {
    if (shell != null) {
      shell.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sink-clickhouse/docs/materialized-views.md",
        "docs/connect/own-webhooks.md",
        "docs/connect/custom-sources.md"
      })
  void everyCommandPrintsWhatTheGuideShows(String guide) throws IOException {
    shell.follow(guide);
  }

  /**
   * Creates summing views on three tables. One is on {@code pull_requests}, for which the job has
   * no writer yet because no event had a pull request, and one is in the database of derived
   * tables, which the job's user may not see.
   */
  @Test
  void summingViewsSurviveARestartOfTheTaskManagerAndAreNamed() throws IOException {
    shell.run(
        """
        sql() {
          login=hookline_migration:$(cat .hookline/passwords/migration)
          curl -sS --fail-with-body -u "$login" http://127.0.0.1:8123 --data-binary "$1"
        }
        sum() {
          sql "CREATE MATERIALIZED VIEW $1 ENGINE = SummingMergeTree ORDER BY org
            AS SELECT org, count() AS total FROM hookline.$2 GROUP BY org"
        }
        sql 'CREATE DATABASE IF NOT EXISTS hookline_own'
        sum hookline.sum_of_normalized_events normalized_events
        sum hookline.sum_of_pull_requests pull_requests
        sum hookline_own.hidden_sum normalized_events""");
    for (var process : shell.stack.home.state().orElseThrow().processes()) {
      if (process.name().startsWith("flink-tm")) {
        ProcessHandle taskManager = ProcessHandle.of(process.pid()).orElseThrow();
        taskManager.destroyForcibly();
        taskManager.onExit().join();
      }
    }

    shell.run(
        """
        echo '{"zen": "after the restart"}' > restart.json
        ./hookline send --source github --event ping --body restart.json""");

    RunningStack.await("the event")
        .until(() -> shell.stack.number("SELECT sum(total) FROM sum_of_normalized_events") > 0);
    String page =
        "curl -sSf -u \"hookline:$(cat .hookline/passwords/console)\" %s/api/pipeline"
            .formatted(shell.stack.installation.console().orElseThrow());
    for (String command : new String[] {page, "./hookline status"}) {
      RunningStack.await(command)
          .untilAsserted(
              () ->
                  assertThat(shell.run(command))
                      .contains(
                          "sum_of_normalized_events",
                          "sum_of_pull_requests",
                          "hidden_sum",
                          "typed-tables.md#derived-tables")
                      .doesNotContain("fill_events_by_hour"));
    }
    shell.run("sql 'DROP VIEW hookline_own.hidden_sum'");
  }
}
