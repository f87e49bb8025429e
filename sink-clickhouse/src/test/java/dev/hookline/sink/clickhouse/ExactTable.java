package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.TwoShards;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A replay-safe table of numbered rows with two materialized views, and assertions for all three.
 * One view counts, the other copies each row. Parts are not merged, so that a query without FINAL
 * finds duplicates.
 */
final class ExactTable {
  static final TableSchema SCHEMA =
      TableSchema.of(
          Column.of("n", "UInt64"),
          Column.of("at", "DateTime64(3, 'UTC')"),
          Column.of("v", "Int64"),
          Column.of("p", "String"));

  /** Rows belong to this many months, and so to as many partitions. */
  static final int MONTHS = 3;

  private static final long MONTH_MILLIS = Duration.ofDays(31).toMillis();
  private static final String NO_MERGES =
      ", max_bytes_to_merge_at_max_space_in_pool = 1, max_bytes_to_merge_at_min_space_in_pool = 1";

  /** Without it ClickHouse evaluates both branches, and every row sleeps. */
  private static final String SLEEP_IN_A_BRANCH =
      " SETTINGS short_circuit_function_evaluation = 'force_enable',"
          + " function_sleep_max_microseconds_per_block = 600000000";

  /** The first month goes to the first shard, so the blocks are the same as without shards. */
  private static final String SHARDING_KEY = "cityHash64(at)";

  /** The first shard. */
  private final TestServer server;

  private final List<TestServer> shards;
  private Optional<Path> blocksDirectory = Optional.empty();
  private final String name;
  private final boolean plain;

  private ExactTable(List<TestServer> shards, String name, boolean plain) {
    this.plain = plain;
    this.server = shards.get(0);
    this.shards = shards;
    this.name = name;
  }

  static ExactTable create(TestServer server, String name) {
    return create(List.of(server), name, 10_000, /* plain= */ false);
  }

  /**
   * Creates the table, the views and their targets.
   *
   * @param shards if there are several, the sink writes to a Distributed table of {@link TwoShards}
   * @param window the deduplication window of the table and of the view that counts
   * @param plain whether it is a plain MergeTree, with the {@code ingest_block} that the check
   *     suggests
   */
  static ExactTable create(List<TestServer> shards, String name, int window, boolean plain) {
    ExactTable table = new ExactTable(shards, name, plain);
    String settings = " SETTINGS non_replicated_deduplication_window = " + window + NO_MERGES;
    table.run(
        "CREATE TABLE $t (n UInt64, at DateTime64(3, 'UTC'), v Int64, p String, next UInt64 MATERIALIZED n + 1, ingest_block UUID"
            + (plain
                ? " MATERIALIZED defaultValueOfTypeName('UUID')) ENGINE = MergeTree"
                : ") ENGINE = ReplacingMergeTree")
            + " PARTITION BY toYYYYMM(at) ORDER BY n"
            + settings);
    table.run(
        "CREATE TABLE $t_totals (bucket UInt64, rows UInt64, total Int64, ingest_block UUID)"
            + " ENGINE = ReplacingMergeTree ORDER BY (bucket, ingest_block)"
            + settings);
    // Makes the view throw without a change of the view.
    table.run("CREATE TABLE $t_switch (k UInt8, broken UInt8) ENGINE = Join(ANY, LEFT, k)");
    table.run(
        "CREATE MATERIALIZED VIEW $t_mv TO $t_totals AS SELECT intDiv(n, 100) AS bucket, count() AS"
            + " rows, sum(v) + sum(throwIf(joinGet('$t_switch', 'broken', 0) > 0, 'the view is"
            + " broken')) AS total, ingest_block FROM $t GROUP BY bucket, ingest_block");
    table.run(
        "CREATE TABLE $t_objects (n UInt64, v Int64) ENGINE = ReplacingMergeTree(v) ORDER BY n"
            + " SETTINGS non_replicated_deduplication_window = 0"
            + NO_MERGES);
    table.run("CREATE MATERIALIZED VIEW $t_to_objects TO $t_objects AS SELECT n, v FROM $t");
    if (table.isSharded()) {
      table.run(
          "CREATE TABLE $t_all AS $t ENGINE = Distributed(two, $db, %s, %s)"
              .formatted(name, SHARDING_KEY));
    }
    return table;
  }

  /** From now on its sinks keep every block in a file. */
  ExactTable withBlockFiles(Path directory) {
    blocksDirectory = Optional.of(directory);
    return this;
  }

  boolean isSharded() {
    return shards.size() > 1;
  }

  /** The table that the sink names. */
  String target() {
    return isSharded() ? name + "_all" : name;
  }

  String name() {
    return name;
  }

  boolean isPlain() {
    return plain;
  }

  String database() {
    return server.database();
  }

  /** From now on the view throws. */
  void breakView() {
    run("INSERT INTO $t_switch VALUES (0, 1)");
  }

  /** Adds a view of each kind that the sink refuses by default, and names it {@code $t_user_…}. */
  void addInexactViews() {
    String view = "CREATE MATERIALIZED VIEW $t_user_";
    String sum = " ENGINE = SummingMergeTree ORDER BY k AS SELECT 1 AS k, count() AS c FROM ";
    run(view + "sum" + sum + "$t");
    run(view + "chained" + sum + "$t_totals");
    run(view + "memory ENGINE = Memory AS SELECT n FROM $t");
    run(
        view
            + "no_window ENGINE = ReplacingMergeTree ORDER BY ingest_block AS SELECT ingest_block,"
            + " count() AS c FROM $t GROUP BY ingest_block");
    run("CREATE TABLE $t_null (n UInt64) ENGINE = Null");
    run("CREATE MATERIALIZED VIEW $t_to_null TO $t_null AS SELECT n FROM $t");
    run(view + "after_null" + sum + "$t_null");
  }

  /** Like {@link #sink(String)}, but only the two views of this class must be exact. */
  ClickHouseSinkBuilder<Long> tolerantSink(String endpoint) {
    return sink(endpoint).strictViews(Set.of(name + "_mv", name + "_to_objects"));
  }

  /** Prepares both views for {@link #slowDownViews}. */
  void prepareSlowViews() {
    run(
        "ALTER TABLE $t_mv MODIFY QUERY SELECT intDiv(n, 100) AS bucket, count() AS rows, sum(v) +"
            + " sum(if(joinGet('$t_switch', 'broken', 0) = 2, sleepEachRow(3), 0)) AS total,"
            + " ingest_block FROM $t GROUP BY bucket, ingest_block"
            + SLEEP_IN_A_BRANCH);
    run(
        "ALTER TABLE $t_to_objects MODIFY QUERY SELECT n, v + if(joinGet('$t_switch',"
            + " 'broken', 0) ="
            + " 2, sleepEachRow(3), 0) AS v FROM $t"
            + SLEEP_IN_A_BRANCH);
  }

  /** From now on each view needs 5 minutes for a full block. */
  void slowDownViews() {
    run("INSERT INTO $t_switch VALUES (0, 2)");
  }

  /** From now on the view works again. */
  void fixView() {
    run("TRUNCATE TABLE $t_switch");
  }

  /** Returns a sink with blocks of 100 rows. Its timeouts tolerate a slow machine. */
  ClickHouseSinkBuilder<Long> sink(String endpoint) {
    String otherShard = isSharded() ? ";" + shards.get(1).clickHouse().httpUrl() : "";
    ClickHouseSinkBuilder<Long> sink =
        sink(endpoint + otherShard, server.clickHouse().password(), server.database(), target());
    blocksDirectory.ifPresent(path -> sink.blocksDirectory(path.toString()).maxUncommittedBytes(0));
    return sink;
  }

  static ClickHouseSinkBuilder<Long> sink(
      String endpoint, String password, String database, String name) {
    return ClickHouseSink.<Long>builder()
        .endpoint(endpoint)
        .user(EmbeddedClickHouse.WRITER)
        .password(password)
        .database(database)
        .table(name)
        .schema(SCHEMA)
        .rowMapper(
            (n, row) ->
                row.integer("n", n)
                    .timestampMillis("at", at(n))
                    .integer("v", 2 * n)
                    .string("p", p(n)))
        .partitionedBy("toYYYYMM(at)", n -> n % MONTHS)
        .maxBlockRows(100)
        .requestTimeout(Duration.ofMinutes(3))
        .retryBudget(Duration.ofMinutes(10))
        .deliveryMode(DeliveryMode.EXACTLY_ONCE);
  }

  static long at(long n) {
    return Duration.ofDays(19_000).toMillis() + (n % MONTHS) * MONTH_MILLIS;
  }

  /** 160 characters that hardly compress. */
  private static String p(long n) {
    Random random = new Random(n);
    StringBuilder text = new StringBuilder(160);
    for (int i = 0; i < 10; i++) {
      text.append(Long.toHexString(random.nextLong() | Long.MIN_VALUE));
    }
    return text.toString();
  }

  /** Asserts that table and view have each number below {@code rows} once, even without FINAL. */
  void assertExact(long rows) {
    assertThat(number("SELECT count() FROM $t")).as("rows without FINAL").isEqualTo(rows);
    assertExactWithFinal(rows);
    // Beside a plain table, a running insert and the repair can both fill the view.
    if (!plain) {
      assertThat(number("SELECT sum(rows) FROM $t_totals"))
          .as("rows counted by the view, without FINAL")
          .isEqualTo(rows);
    }
  }

  /** Like {@link #assertExact}, but only with FINAL. */
  void assertExactWithFinal(long rows) {
    assertExactWithFinalAndViewCount(rows, rows);
    assertThat(number("SELECT sum(total) FROM $t_totals FINAL"))
        .as("their sum in the view")
        .isEqualTo(rows * (rows - 1));
  }

  /**
   * Like {@link #assertExactWithFinal}, for rows that were sealed again in a second block.
   *
   * @param counted rows in the view, which counts both blocks
   */
  void assertExactWithFinalAndViewCount(long rows, long counted) {
    long sum = rows * (rows - 1);
    assertThat(number("SELECT uniqExact(n) FROM $t WHERE next = n + 1 AND n < " + rows))
        .as("numbers that are there")
        .isEqualTo(rows);
    assertThat(number("SELECT count() FROM $t SETTINGS final = 1"))
        .as("rows with FINAL, which a plain table ignores")
        .isEqualTo(plain ? counted : rows);
    assertThat(number("SELECT sum(DISTINCT v) FROM $t")).as("their sum").isEqualTo(sum);
    assertThat(number("SELECT count() FROM $t_objects FINAL"))
        .as("rows that the other view copied")
        .isEqualTo(rows);
    assertThat(number("SELECT sum(v) FROM $t_objects FINAL")).as("their sum").isEqualTo(sum);
    assertThat(number("SELECT sum(rows) FROM $t_totals FINAL"))
        .as("rows counted by the view")
        .isEqualTo(counted);
  }

  long rows() {
    return number("SELECT count() FROM $t");
  }

  long rowsOnFirstShard() {
    return server.number(sql("SELECT count() FROM $t"));
  }

  /** The tokens of the blocks in the order of their inserts. */
  List<String> tokensInOrder() {
    return tokensByShard().stream().flatMap(List::stream).toList();
  }

  List<List<String>> tokensByShard() {
    return shards.stream().map(this::tokensInOrder).toList();
  }

  private List<String> tokensInOrder(TestServer shard) {
    return shard
        .rows(
            sql(
                "SELECT toString(any(ingest_block)) AS b FROM $t GROUP BY _part ORDER BY"
                    + " toUInt64(splitByChar('_', _part)[2])"))
        .stream()
        .map(row -> row.getString("b"))
        .toList();
  }

  /** Runs a SELECT of paths; {@code $name} stands for the table's name. */
  List<Path> paths(String select) {
    return server.rows(select.replace("$name", name)).stream()
        .map(row -> Path.of(row.getString(1)))
        .toList();
  }

  /** Returns the sum of a SELECT's number on all shards. */
  long number(String select) {
    return shards.stream().mapToLong(shard -> shard.number(sql(select))).sum();
  }

  void runOnFirstShard(String statement) {
    server.run(sql(statement));
  }

  /** Runs a statement on all shards. */
  void run(String statement) {
    shards.forEach(shard -> shard.run(sql(statement)));
  }

  private String sql(String statement) {
    return statement.replace("$t", "$db." + name);
  }
}
