package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.changes.ErasureLabel;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.changes.TablePosition.Part;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.Password;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedPositionIT {

  private static MigratedDatabase database;

  @BeforeAll
  static void start(@TempDir Path home) {
    database = MigratedDatabase.withRealGrants(home, false);
  }

  @AfterAll
  static void stop() {
    database.server().close();
  }

  @BeforeEach
  void createTable() {
    database.run("DROP TABLE IF EXISTS t SYNC");
    database.run(
        "CREATE TABLE t (n Int64, s String) ENGINE = MergeTree PARTITION BY intDiv(n, 10) ORDER BY n SETTINGS enable_block_number_column = 1");
  }

  @Test
  void theAuditorReadsWhatTheWriterReads() {
    insert(1);

    FeedPosition position = FeedPosition.read(database.as(Password.AUDITOR));

    assertThat(position.tables()).contains("t", "normalized_events").doesNotContain("v_events", "");
    assertThat(position.table("t")).isEqualTo(read().table("t"));
    assertThat(position.hasChanged(read(), position.tables())).isFalse();
  }

  @Test
  void theAnalystCannotReadTheSavedPositions() {
    assertThatThrownBy(
            () -> database.analyst().strings(Sql.of("SELECT position FROM typed__positions")))
        .hasMessageContaining("ACCESS_DENIED");
  }

  @Test
  void theVersionChangesWithTheRowsButNotWithAMerge() {
    insert(1, 2);
    FeedPosition before = read();
    database.run("OPTIMIZE TABLE t FINAL");
    assertThat(read().version("t")).isEqualTo(before.version("t"));

    for (String change :
        List.of(
            "INSERT INTO t (n) VALUES (3)",
            "ALTER TABLE t UPDATE s = 'x' WHERE n = 1 SETTINGS mutations_sync = 2",
            "TRUNCATE TABLE t")) {
      long version = read().version("t");
      database.run(change);
      assertThat(read().version("t")).as(change).isNotEqualTo(version);
    }
    assertThat(read().definitions()).isEqualTo(before.definitions());
    database.run("ALTER TABLE t MODIFY COMMENT 'other'");
    assertThat(read().definitions()).isNotEqualTo(before.definitions());
  }

  @Test
  void theNewRowsAreFoundAfterAMerge() {
    insert(1, 11, 2);
    TablePosition earlier = table();
    insert(3, 21);
    TablePosition now = table();
    insert(4);
    database.run("OPTIMIZE TABLE t FINAL");

    assertThat(rows(now.newRowsUpToHere(earlier))).containsExactly("3", "21");
    assertThat(rows(now.newRows(earlier))).containsExactly("3", "4", "21");
    assertThat(now.newRows(now)).isEmpty();
    assertThat(table().changedPartitions(earlier)).isEmpty();
  }

  /** The embedded ClickHouse cannot write to replicated tables, so the test fakes the gap. */
  @Test
  void aBlockThatAReplicaGetsAfterAHigherBlockIsNewEvenAfterAMerge() {
    insert(1, 2, 3);
    TablePosition earlier = replica(List.of(new Part("0", 1, 1, 0), new Part("0", 3, 3, 0)));
    database.run("OPTIMIZE TABLE t FINAL");
    TablePosition now = replica(table().parts());

    assertThat(now.continues(earlier)).isTrue();
    assertThat(rows(now.newRowsUpToHere(earlier))).containsExactly("2");
    assertThat(now.newRows(now)).isEmpty();
  }

  @Test
  void aTruncatedOrRecreatedTableDoesNotContinue() {
    insert(1);
    TablePosition earlier = table();

    database.run("TRUNCATE TABLE t");
    insert(1);
    assertThat(table().continues(earlier)).isFalse();
    assertThat(table().changedPartitions(earlier)).containsExactly("0");

    createTable();
    insert(1);
    assertThat(table().continues(earlier)).isFalse();
    assertThat(table().changedPartitions(earlier)).containsExactly("0");
  }

  @Test
  void theRowsThatAnErasureHasChangedCanBeReadAgain() {
    insert(1, 2);
    TablePosition earlier = table();

    database.run(
        "ALTER TABLE t UPDATE s = 'x' WHERE n = 2 AND isNotNull('%s') SETTINGS mutations_sync = 2"
            .formatted(ErasureLabel.of(2)));

    TablePosition now = table();
    assertThat(now.mutations()).isEqualTo(earlier.mutations());
    assertThat(now.changedPartitions(earlier)).containsExactly("0");
    assertThat(rows(now.newRows(now.withoutSweptBlocks(earlier)))).containsExactly("2");
  }

  @Test
  void anotherReplicaIsAnotherRunEvenIfBothStartedTogether() {
    FeedPosition now = read();

    assertThat(
            now.isSameServerRun(
                new FeedPosition(now.readAt(), "another", now.serverStart(), 0, now.byTable())))
        .isFalse();
  }

  private static TablePosition replica(List<Part> parts) {
    return new TablePosition("t", "", true, 0, parts, 0, table().sweeps());
  }

  private static void insert(int... numbers) {
    for (int n : numbers) {
      database.run("INSERT INTO t (n) VALUES (" + n + ")");
    }
  }

  private static List<String> rows(Optional<Sql> condition) {
    Sql query = Sql.of("SELECT toString(n) FROM t WHERE ${rows} ORDER BY n");
    return database.writer().strings(query.with("rows", condition.orElseThrow()));
  }

  private static TablePosition table() {
    return read().table("t");
  }

  private static FeedPosition read() {
    return FeedPosition.read(database.writer());
  }
}
