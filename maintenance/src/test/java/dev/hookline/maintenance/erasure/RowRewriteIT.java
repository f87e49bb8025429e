package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Erases "ann" in a table that a user created, which has the login in its key and does not remove
 * duplicates.
 */
class RowRewriteIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @TempDir private Path directory;
  private ClickHouseClient writer;
  private Sweeper sweeper;

  @BeforeEach
  void eraseAnn() {
    writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
    sweeper = open(writer);
    sweeper.erasures().add(List.of(new Term("ann", false, "")));
  }

  @AfterEach
  void close() {
    sweeper.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RENAME", "MOVE PARTITION", "DELETE"})
  void aKillAndARerunChangeEachRowOnce(String statement) throws IOException {
    createTable("MergeTree");
    insertRows();
    assertThat(sweep(sql -> !sql.contains(statement))).isFalse();

    sweeper.sweepNew(step -> {});

    assertErased(statement);
  }

  @Test
  void theJournalAndTheCopiesSyncLikeTheOtherTables() throws IOException {
    createTable("MergeTree");
    insertRows();
    TableSync.apply(writer);

    assertThat(sweep(sql -> !sql.contains("MOVE PARTITION"))).isFalse();

    assertThat(MergeTreeTable.all(writer).keySet()).anyMatch(name -> name.endsWith("journal"));
    assertThat(TableSync.unsynced(writer)).isEmpty();
  }

  @Test
  void aKilledRewriteIsCompletedBeforeTheSchemaChanges() throws IOException {
    createTable("MergeTree");
    insertRows();
    assertThat(sweep(sql -> !sql.contains("MOVE PARTITION"))).isFalse();

    RowRewrite.completeCommitted(writer);
    run("ALTER TABLE own ADD INDEX by_login login TYPE minmax");
    sweeper.sweepNew(step -> {});

    assertErased("after a new index");
  }

  @Test
  void aKillBeforeEachWriteAndARerunChangeEachRowOnce() throws IOException {
    createTable("MergeTree");
    int kills = 0;
    for (boolean wasKilled = true; wasKilled; kills++) {
      insertRows();
      int lastWrite = kills;
      AtomicInteger writes = new AtomicInteger();
      wasKilled = !sweep(sql -> writes.addAndGet(sql.startsWith("SELECT") ? 0 : 1) <= lastWrite);

      sweeper.sweepNew(step -> {});

      assertErased("killed after " + kills + " writes");
      run("TRUNCATE TABLE own");
    }
    assertThat(kills).isGreaterThan(10);
  }

  @Test
  @Thorough
  void aPauseBeforeEachWriteWhileAnotherSweepRunsChangesEachRowOnce() throws IOException {
    createTable("MergeTree");
    int pauses = 0;
    for (boolean wasPaused = true; wasPaused; pauses++) {
      insertRows();
      int pausedWrite = pauses;
      AtomicInteger writes = new AtomicInteger();
      boolean completed =
          sweep(
              sql -> {
                if (!sql.startsWith("SELECT") && writes.getAndIncrement() == pausedWrite) {
                  sweeper.sweep(step -> {});
                }
                return true;
              });
      wasPaused = writes.get() > pausedWrite;

      assertThat(completed).isTrue();
      assertErased("paused after " + pauses + " writes");
      assertThat(StagingTables.list(writer, "erase_")).isEmpty();
      run("TRUNCATE TABLE own");
    }
    assertThat(pauses).isGreaterThan(10);
  }

  /** The other sweep dies after it has dropped the first of the tables that look abandoned. */
  @Test
  void aSweepThatWasTakenForDeadCannotCommitWithoutItsCopies() throws IOException {
    createTable("MergeTree");
    insertRows();
    AtomicBoolean hasDropped = new AtomicBoolean();
    try (ClickHouseProxy later = new ClickHouseProxy(STACK.clickHouse().httpUrl())) {
      later.setClockOffset(Duration.ofDays(2));
      later.beforeRequest(
          body -> {
            if (hasDropped.getAndSet(hasDropped.get() || body.contains("DROP TABLE"))) {
              throw new IllegalStateException("killed");
            }
          });
      ClickHouseClient other = MigratedDatabase.writerAt(later.address(), STACK.clickHouse());

      sweep(
          sql -> {
            if (sql.contains("RENAME") && !hasDropped.get()) {
              assertThatThrownBy(() -> PartitionMutation.dropAbandoned(other))
                  .isInstanceOf(HooklineException.class);
            }
            return true;
          });
    }
    sweeper.sweepNew(step -> {});

    assertThat(hasDropped).isTrue();
    assertErased("taken for dead");
  }

  @Test
  void laterProgressReplacesEarlierProgress() {
    createTable("MergeTree");
    run("INSERT INTO own VALUES ('bob', NULL, 1)");
    sweeper.sweepNew(step -> {});
    run("INSERT INTO own VALUES ('bob', NULL, 2)");
    sweeper.sweepNew(step -> {});

    List<String> steps = new ArrayList<>();
    sweeper.sweepNew(steps::add);

    assertThat(steps).isEmpty();
  }

  @Test
  void sumsSurviveAMergeAfterAKillAndNoViewFires() throws IOException {
    createTable("SummingMergeTree");
    run("CREATE MATERIALIZED VIEW own_copy ENGINE = MergeTree ORDER BY n AS SELECT n FROM own");
    insertRows();
    List<String> viewTotal = run("SELECT sum(n) FROM own_copy");
    assertThat(sweep(sql -> !sql.contains("DELETE"))).isFalse();
    run("OPTIMIZE TABLE own FINAL");

    sweeper.sweepNew(step -> {});

    assertErased("merged");
    assertThat(run("SELECT sum(n) FROM own_copy")).isEqualTo(viewTotal);
  }

  @Test
  void onlyARoutineMutationThatKeepsTheKeysSaysFromWhichBlockRowsHaveChanged() {
    createTable("MergeTree");
    run("ALTER TABLE own MODIFY SETTING enable_block_number_column = 1");
    String labels =
        """
        SELECT extract(command, 'erasure changed rows from block [0-9]+') AS label
        FROM system.mutations WHERE database = currentDatabase() AND table = 'own' AND label != ''""";
    insertRows();
    sweeper.sweepNew(step -> {});
    assertThat(run(labels)).as("the first sweep reads all rows").isEmpty();
    sweeper.sweepNew(step -> {});
    String nextBlock = run("SELECT max(_block_number) + 1 FROM own").get(0);

    run("INSERT INTO own VALUES ('ann', NULL, 100), ('bob', 'by ann', 100)");
    sweeper.sweepNew(step -> {});

    assertThat(run(labels)).containsExactly("erasure changed rows from block " + nextBlock);
    assertThat(run("SELECT sum(n) FROM own WHERE _block_number >= " + nextBlock))
        .containsExactly("200");
  }

  private void createTable(String engine) {
    run(
        """
        CREATE TABLE own (login String, note Nullable(String), n UInt64) ENGINE = %s ORDER BY login"""
            .formatted(engine));
  }

  /** Inserts the test rows. Two are equal, and a third equals what the erasure turns them into. */
  private void insertRows() {
    run("INSERT INTO own VALUES ('ann', NULL, 1), ('bob', 'by ann', 5)");
    run(
        "INSERT INTO own VALUES ('ann', NULL, 1), ('%s', NULL, 1)"
            .formatted(sweeper.erasures().scrub("ann")));
  }

  private void assertErased(String description) {
    assertThat(run("SELECT login, any(note), sum(n) FROM own GROUP BY login ORDER BY login"))
        .as(description)
        .map(row -> row.replaceAll("erased-\\w+", "X"))
        .containsExactly("bob\tby X\t5", "X\t\\N\t3");
    assertThat(StagingTables.list(writer, "erase.*(draft|journal)")).as("old rows").isEmpty();
  }

  /** Sweeps through a proxy, and returns whether the sweep completed. */
  private boolean sweep(Predicate<String> mayPass) throws IOException {
    String password = STACK.clickHouse().writerPassword();
    try (InterceptingProxy proxy = new InterceptingProxy(writer.url(), mayPass);
        Sweeper proxied =
            open(
                new ClickHouseClient(
                    proxy.address(), EmbeddedClickHouse.WRITER, password, writer.database()))) {
      proxied.sweep(step -> {});
      return true;
    } catch (HooklineException e) {
      return false;
    }
  }

  private Sweeper open(ClickHouseClient client) {
    return new Sweeper(client, ErasureConfigs.in(directory), OutboxConfig.NONE);
  }

  private List<String> run(String sql) {
    return writer.text(sql, "TSV").lines().toList();
  }
}
