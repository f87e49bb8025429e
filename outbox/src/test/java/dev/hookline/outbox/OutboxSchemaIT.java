package dev.hookline.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OutboxSchemaIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.POSTGRES);

  private static final List<String> RELEASE = OutboxSchema.ofThisRelease().scripts();
  private static final String ADD_COLUMN = "ALTER TABLE outbox ADD COLUMN extra integer DEFAULT 7";

  @AutoClose private final TestOutbox table = new TestOutbox(STACK.postgres());

  /** Undoes the test's migration, because other tests share the server. */
  @AfterEach
  void downgrade() {
    table.database.update(
        "ALTER TABLE outbox DROP COLUMN IF EXISTS extra;"
            + " DELETE FROM outbox_migrations WHERE version > "
            + RELEASE.size());
  }

  @Test
  void processesThatStartTogetherApplyAVersionOnceAndKeepTheRows() {
    table.insert("team", "a");
    List<String> next = releaseAnd(ADD_COLUMN + "; SELECT pg_sleep(0.5)");

    List<CompletableFuture<Void>> starts =
        Stream.generate(
                () ->
                    CompletableFuture.runAsync(() -> start(next), task -> new Thread(task).start()))
            .limit(4)
            .toList();

    starts.forEach(CompletableFuture::join);
    assertThat(table.rows("text, extra")).containsExactly("a 7");
  }

  @Test
  void aFailedVersionLeavesNothingBehind() {
    assertThatThrownBy(() -> start(releaseAnd(ADD_COLUMN + "; SELECT 1 / 0")))
        .hasMessageContaining("division by zero");

    table.insert("team", "a");
    start(releaseAnd(ADD_COLUMN));
    assertThat(table.rows("text, extra")).containsExactly("a 7");
  }

  @Test
  void anEditedVersionAndANewerDatabaseAreRejected() {
    start(releaseAnd(ADD_COLUMN));

    assertThatThrownBy(() -> start(releaseAnd(ADD_COLUMN + " -- edited")))
        .isInstanceOf(OutboxException.class)
        .hasMessageContaining("outbox/V%03d.sql was changed", RELEASE.size() + 1);
    assertThatThrownBy(() -> start(RELEASE))
        .isInstanceOf(OutboxException.class)
        .hasMessageContaining("has schema version " + (RELEASE.size() + 1))
        .hasMessageContaining("Use the newer release");
  }

  @Test
  void theCheckNamesANewerDatabaseAndMigratesNoOlderOne() {
    OutboxConfig config = OutboxConfig.at(STACK.postgres().endpoint());
    try (OutboxDatabase next =
            new OutboxDatabase(config, new OutboxSchema(releaseAnd(ADD_COLUMN)));
        OutboxDatabase current = new OutboxDatabase(config)) {
      assertThat(next.formatProblem()).isEmpty();
      assertThat(current.formatProblem()).isEmpty();

      next.ping();
      assertThat(current.formatProblem()).get().asString().contains("Use the newer release");

      table.database.update("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
      assertThat(current.formatProblem()).isEmpty();
      current.ping();
    }
  }

  @Test
  void aRunningProcessCreatesTheTablesInAReplacedDatabase() {
    table.database.update("DROP SCHEMA public CASCADE; CREATE SCHEMA public");

    TestOutbox.eventually(() -> assertThat(table.insert("team", "a")).isEqualTo(1));
  }

  @Test
  void anOutboxFromBeforeTheMigrationLogKeepsItsRows() {
    table.insert("team", "a");
    table.database.update(
        """
        DROP TABLE outbox_migrations, outbox_rule_starts, outbox_once_keys;
        ALTER TABLE outbox RENAME COLUMN destination TO target;
        ALTER TABLE outbox_disabled_destinations RENAME COLUMN destination TO target;
        ALTER TABLE outbox_disabled_destinations RENAME TO outbox_disabled_targets;
        ALTER FUNCTION outbox_add_history RENAME TO outbox_noted""");

    start(RELEASE);
    start(RELEASE);

    assertThat(table.rows("text, destination")).containsExactly("a team");
    assertThat(table.insert("team", "b")).isEqualTo(1);
  }

  private static List<String> releaseAnd(String script) {
    return Stream.concat(RELEASE.stream(), Stream.of(script)).toList();
  }

  private static void start(List<String> scripts) {
    try (OutboxDatabase database =
        new OutboxDatabase(
            OutboxConfig.at(STACK.postgres().endpoint()), new OutboxSchema(scripts))) {
      database.ping();
    }
  }
}
