package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.testsupport.junit.TwoShards;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Distributed tables on two engines. */
class ShardsIT {

  @RegisterExtension static final TwoShards SHARDS = new TwoShards();

  private static final int ROWS = 400;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final TableSchema SCHEMA =
      new TableSchema(
          Stream.of(
                  "n UInt64",
                  "i8 Int8",
                  "i16 Int16",
                  "i32 Int32",
                  "i64 Int64",
                  "u32 UInt32",
                  "big Int128",
                  "s String",
                  "low LowCardinality(String)",
                  "fixed FixedString(5)",
                  "id UUID",
                  "day Date",
                  "day32 Date32",
                  "at DateTime",
                  "at64 DateTime64(3)",
                  "e Enum8('a'=-1,'b'=2)",
                  "flag Bool",
                  "v4 IPv4",
                  "v6 IPv6")
              .map(column -> Column.of(column.split(" ", 2)[0], column.split(" ", 2)[1]))
              .toList());

  @AutoClose private final TestServer first = new TestServer(SHARDS.engine(0));
  @AutoClose private final TestServer second = new TestServer(SHARDS.engine(1), first.database());

  @BeforeEach
  void createLocalTables() {
    String columns =
        SCHEMA.columns().stream()
            .map(column -> column.name() + " " + column.type())
            .collect(Collectors.joining(", "));
    onBoth(
        "CREATE TABLE $db.t (%s, ingest_block UUID) ENGINE = MergeTree ORDER BY n SETTINGS non_replicated_deduplication_window = 100"
            .formatted(columns));
  }

  /** The first shard also inserts the rows through a Distributed table, and only keeps its own. */
  @Test
  void eachRowLandsWhereClickHouseWouldPutIt() throws Exception {
    List<String> keys = new ArrayList<>(List.of("n", "i8", "i16", "i32", "i64", "u32"));
    for (String hash : List.of("cityHash64", "sipHash64")) {
      keys.add(hash + "(s)");
      keys.add(
          SCHEMA.columns().stream()
              .map(Column::name)
              .collect(Collectors.joining(", ", hash + "(", ")")));
    }
    first.run("CREATE TABLE $db.source AS $db.t");
    first.run("CREATE TABLE $db.expected AS $db.t");
    commit(sink(SHARDS.engine(0).httpUrl()).table("source"));
    for (String key : keys) {
      distribute("weighted", key);
      commit(sink(SHARDS.urls()));
      first.run(
          "CREATE OR REPLACE TABLE $db.oracle AS $db.t ENGINE = Distributed(weighted, $db, expected, %s) SETTINGS flush_on_detach = 0"
              .formatted(key));
      first.run("SYSTEM STOP DISTRIBUTED SENDS $db.oracle");
      first.run(
          "INSERT INTO $db.oracle SETTINGS distributed_foreground_insert = 0 SELECT * FROM $db.source");

      String numbers = "SELECT toString(arraySort(groupArray(n))) FROM $db.";
      assertThat(first.text(numbers + "t")).as(key).isEqualTo(first.text(numbers + "expected"));
      assertThat(rows(first) + rows(second)).as(key).isEqualTo(ROWS);
      onBoth("TRUNCATE TABLE $db.t");
      first.run("TRUNCATE TABLE $db.expected");
    }
  }

  @Test
  void aRandomKeySendsWholeBlocksInTurn() throws Exception {
    distribute("'{cluster}'", "rand()");

    Checkpoint checkpoint = commit(sink(SHARDS.urls()).maxBlockRows(100));
    SinkHarness.restore(sink(SHARDS.urls()), checkpoint).close();

    assertThat(List.of(rows(first), rows(second))).containsExactly(200L, 200L);
  }

  @Test
  void aCommitWaitsForAShardThatIsDown() throws Exception {
    distribute("two", "n");
    try (SinkHarness sink = SinkHarness.start(sink(SHARDS.urls()))) {
      sink.write(0, 2);
      sink.barrier(1);
      sink.complete(1);
      sink.write(2, ROWS);
      sink.barrier(2);
      SHARDS.engine(1).kill();
      CompletableFuture<Void> commit = Background.run(() -> sink.complete(2));
      try {
        await().atMost(TIMEOUT).until(() -> rows(first) == ROWS / 2);
        assertThat(commit).isNotDone();
      } finally {
        SHARDS.engine(1).restart();
      }
      commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    assertThat(List.of(rows(first), rows(second))).containsExactly(200L, 200L);
  }

  /** The new shard comes first, so the old one has another number. */
  @Test
  void aRestoredBlockKeepsItsShardAfterAnotherOneIsAdded() throws Exception {
    distribute("one", "n");
    Checkpoint checkpoint = commit(sink(SHARDS.engine(1).httpUrl()));
    distribute("two", "n");

    String renamed = SHARDS.urls().replace("127.0.0.1", "localhost");
    assertThatThrownBy(() -> SinkHarness.restore(sink(renamed), checkpoint))
        .hasMessageContaining("the URLs or the number of shards, but not both");
    try (SinkHarness sink = SinkHarness.restore(sink(SHARDS.urls()), checkpoint)) {
      sink.write(ROWS, ROWS + 10);
      sink.barrier(2);
      sink.complete(2);
    }

    assertThat(List.of(rows(first), rows(second))).containsExactly(5L, ROWS + 5L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          two      | xxHash32(s)           | A;B | cannot compute its sharding key 'xxHash32(s)'
          two      | cityHash64(lower(s))  | A;B | an integer column that the job computes
          two      | sipHash64(ingest_block) | A;B | ingest_block is no column that the sink writes
          two      | n                     | A   | list the HTTP URL of each shard
          two      | n                     | B;A | as shard 1, but it is shard [2]
          mirrored | n                     | A   | a Replicated engine
          mirrored | n                     | A,B | endpoint lists several replicas, but its engine is MergeTree
          """)
  void refusesWhatItCannotRouteBeforeTheFirstRow(
      String cluster, String key, String urls, String reason) {
    distribute(cluster, key);
    String endpoint =
        urls.replace("A", SHARDS.engine(0).httpUrl()).replace("B", SHARDS.engine(1).httpUrl());

    assertThatThrownBy(sink(endpoint).build()::validateTarget)
        .isInstanceOf(TargetValidationException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void refusesTablesThatWouldMissRows() {
    distribute("two", "n");
    assertThatThrownBy(sink(SHARDS.urls()).table("t").build()::validateTarget)
        .hasMessageContaining("no Distributed table");

    second.run("ALTER TABLE $db.t DROP COLUMN s");
    assertThatThrownBy(sink(SHARDS.urls()).build()::validateTarget)
        .hasMessageContainingAll(SHARDS.engine(1).httpUrl(), "column 's' is missing");

    first.run("CREATE MATERIALIZED VIEW $db.v ENGINE = Null AS SELECT n FROM $db.all");
    assertThatThrownBy(sink(SHARDS.urls()).build()::validateTarget)
        .hasMessageContaining("would get no rows");
  }

  private void distribute(String cluster, String key) {
    onBoth(
        "CREATE OR REPLACE TABLE $db.all AS $db.t ENGINE = Distributed(%s, $db, t, %s)"
            .formatted(cluster, key));
  }

  private void onBoth(String statement) {
    first.run(statement);
    second.run(statement);
  }

  private static long rows(TestServer shard) {
    return shard.number("SELECT count() FROM $db.t");
  }

  private static Checkpoint commit(ClickHouseSinkBuilder<Long> builder) throws Exception {
    try (SinkHarness sink = SinkHarness.start(builder)) {
      sink.write(0, ROWS);
      Checkpoint checkpoint = sink.barrier(1);
      sink.complete(1);
      return checkpoint;
    }
  }

  private ClickHouseSinkBuilder<Long> sink(String endpoint) {
    return ExactTable.sink(endpoint, SHARDS.engine(0).password(), first.database(), "all")
        .schema(SCHEMA)
        .rowMapper(ShardsIT::write)
        .unpartitioned()
        .maxBlockRows(ROWS);
  }

  /** Numbers of both signs, and a string of each length, because the hashes branch on both. */
  private static void write(long n, RowWriter row) {
    Random random = new Random(n * 7919);
    List<Object> values =
        List.of(
            n,
            (byte) random.nextInt(),
            (short) random.nextInt(),
            random.nextInt(),
            random.nextLong(),
            random.nextLong(1L << 32),
            BigInteger.valueOf(random.nextLong()),
            bytes(random, (int) n),
            bytes(random, 3),
            bytes(random, 4),
            new UUID(random.nextLong(), random.nextLong()),
            LocalDate.ofEpochDay(random.nextInt(60_000)),
            LocalDate.ofEpochDay(random.nextInt(-20_000, 20_000)),
            Instant.ofEpochSecond(random.nextLong(1L << 32)),
            Instant.ofEpochMilli(random.nextInt()),
            n % 2 == 0 ? "a" : "b",
            n % 2 == 0,
            address(bytes(random, 4)),
            address(bytes(random, 16)));
    for (int i = 0; i < values.size(); i++) {
      row.value(SCHEMA.columns().get(i).name(), values.get(i));
    }
  }

  private static byte[] bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static InetAddress address(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
