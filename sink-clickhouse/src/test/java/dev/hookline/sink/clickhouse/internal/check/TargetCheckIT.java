package dev.hookline.sink.clickhouse.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.check.ServerInfo.Setting;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.HiddenPassword;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each validation error of a table or a user's profile, and the ALTER in its message. */
class TargetCheckIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableSchema SCHEMA =
      TableSchema.of(Column.of("id", "String"), Column.of("at", "DateTime64(3,'UTC')"));
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final AtomicInteger TABLES = new AtomicInteger();

  private static TestServer server;

  private final String table = "t" + TABLES.incrementAndGet();

  @BeforeAll
  static void database() {
    server = new TestServer(STACK.clickHouse());
  }

  @AfterAll
  static void close() {
    server.close();
  }

  @Test
  void acceptsASuitableTable() throws Exception {
    create("id String, at DateTime64(3, 'UTC'), more UInt8, ingest_block UUID", "toYYYYMM(at)", 5);

    ServerInfo info = check(SCHEMA, "toYYYYMM(at)");

    assertThat(info.version()).matches("\\d+\\.\\d+\\..*");
    assertThat(info.hasSetting("deduplicate_insert")).isTrue();
    assertThat(info.hasSetting("no_such_setting")).isFalse();
  }

  @Test
  void rejectsAMissingTable() {
    assertThat(problems(SCHEMA, ""))
        .singleElement()
        .asString()
        .contains("does not exist", "create it, or GRANT SHOW, SELECT, INSERT ON " + name());
  }

  @Test
  void rejectsATableWithoutIngestBlock() {
    create("id String, at DateTime64(3, 'UTC')", "", 5);

    assertThat(fixed(SCHEMA, ""))
        .isEqualTo(
            "column 'ingest_block' is missing: ALTER TABLE "
                + name()
                + " ADD COLUMN `ingest_block` UUID MATERIALIZED defaultValueOfTypeName('UUID')");
    server.run("INSERT INTO " + name() + " SELECT 'another writer', now()");
  }

  @Test
  void rejectsAColumnThatIsMissing() {
    create("id String, ingest_block UUID", "", 5);

    assertThat(fixed(SCHEMA, ""))
        .isEqualTo(
            "column 'at' is missing: ALTER TABLE "
                + name()
                + " ADD COLUMN `at` DateTime64(3, 'UTC')");
  }

  @Test
  void rejectsAColumnOfANarrowerType() {
    create("id String, at DateTime64(1, 'UTC'), ingest_block UUID", "", 5);

    assertThat(fixed(SCHEMA, ""))
        .isEqualTo(
            "column 'at' is DateTime64(1, 'UTC') and the sink writes DateTime64(3, 'UTC'): change"
                + " the sink's schema, or ALTER TABLE "
                + name()
                + " MODIFY COLUMN `at` DateTime64(3, 'UTC')");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MATERIALIZED", "ALIAS", "EPHEMERAL"})
  void rejectsAColumnThatCannotBeInserted(String kind) {
    create("id String, at DateTime64(3, 'UTC') " + kind + " now64(3), ingest_block UUID", "", 5);

    assertThat(problems(SCHEMA, ""))
        .containsExactly(
            "column 'at' is " + kind + " and cannot be inserted: remove it from the sink's schema");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Memory", "Log", "Null"})
  void rejectsAnEngineWithoutADeduplicationWindow(String engine) {
    server.run(
        "CREATE TABLE "
            + name()
            + " (id String, at DateTime64(3, 'UTC'), ingest_block UUID) ENGINE = "
            + engine);

    assertThat(problems(SCHEMA, ""))
        .containsExactly(
            "its engine is "
                + engine
                + ", which has no deduplication window: use an engine of the MergeTree family");
  }

  @Test
  void rejectsATableWithoutADeduplicationWindow() {
    create("id String, at DateTime64(3, 'UTC'), ingest_block UUID", "", 0);

    assertThat(fixed(SCHEMA, ""))
        .isEqualTo(
            "non_replicated_deduplication_window is 0, so the server does not drop a block that is"
                + " sent twice: ALTER TABLE "
                + name()
                + " MODIFY SETTING non_replicated_deduplication_window = 10000");
  }

  @Test
  void aVersionedTableNeedsAWindowOnlyIfAViewReadsIt() throws Exception {
    server.run(
        "CREATE TABLE %s (id String, at DateTime64(3, 'UTC'), ingest_block UUID)".formatted(name())
            + " ENGINE = ReplacingMergeTree(at) ORDER BY id");
    check(SCHEMA, "");

    server.run(
        "CREATE MATERIALIZED VIEW %1$s_v ENGINE = Null AS SELECT id FROM %1$s".formatted(name()));
    assertThat(fixed(SCHEMA, "")).startsWith("non_replicated_deduplication_window is 0");
  }

  @Test
  void rejectsAnotherPartitionKeyAndReportsTheRightOne() {
    create("id String, at DateTime64(3, 'UTC'), ingest_block UUID", "toYYYYMM(at)", 5);

    assertThat(problems(SCHEMA, ""))
        .containsExactly(
            "its partition key is 'toYYYYMM(at)' and the sink's is none: use"
                + " partitionedBy(\"toYYYYMM(at)\", …)");
    assertThat(problems(SCHEMA, "toYYYYMMDD(at)"))
        .singleElement()
        .asString()
        .contains("the sink's is 'toYYYYMMDD(at)'");
  }

  @Test
  void rejectsAPartitionKeyForAnUnpartitionedTable() {
    create("id String, at DateTime64(3, 'UTC'), ingest_block UUID", "", 5);

    assertThat(problems(SCHEMA, "toYYYYMM(at)"))
        .singleElement()
        .asString()
        .contains("its partition key is none", "use unpartitioned()");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "toYYYYMM(at)          | toYYYYMM( at )",
        "toYYYYMM(at)          | toYYYYMM(`at`)",
        "(toYYYYMM(at), id)    | (toYYYYMM(at),id)",
        "(toYYYYMM(at), id)    | tuple(toYYYYMM(at), id)",
        "tuple()               | ''"
      })
  void acceptsAnyNotationOfThePartitionKey(String declared, String configured) throws Exception {
    create("id String, at DateTime64(3, 'UTC'), ingest_block UUID", declared, 5);

    assertThat(check(SCHEMA, configured).version()).isNotEmpty();
  }

  @Test
  void reportsAllErrorsTogether() {
    create("id UInt8", "", 0);

    assertThat(problems(SCHEMA, "id")).hasSize(5);
    assertThatThrownBy(() -> check(SCHEMA, "id"))
        .hasMessageStartingWith("the sink cannot write to table " + name() + ": column 'id'");
  }

  @Test
  void rejectsAnOldServer() {
    assertThat(problems("25.7.9.1", Map.of()))
        .containsExactly("the server's version is 25.7.9.1: upgrade it to 25.8 or later");
    assertThat(problems("24.12.1.1", Map.of())).hasSize(1);
    assertThat(problems("25.8.1.1", Map.of())).isEmpty();
    assertThat(problems("26.1.1.1", Map.of())).isEmpty();
    assertThat(problems("head", Map.of()))
        .containsExactly("the server's version 'head' is not recognised");
  }

  /** The profiles are constructed by hand, not read from a server. */
  @Test
  void rejectsAProfileThatRestrictsAReservedSetting() {
    assertThat(problems("26.1.1.1", Map.of("async_insert", new Setting("1", true, "", ""))))
        .containsExactly(
            "the user's profile does not let the sink set 'async_insert' to 0: ALTER SETTINGS"
                + " PROFILE … MODIFY SETTINGS async_insert WRITABLE");
    assertThat(problems("26.1.1.1", Map.of("async_insert", new Setting("0", true, "", ""))))
        .isEmpty();
    assertThat(
            problems(
                "26.1.1.1",
                Map.of("max_insert_block_size", new Setting("1000", false, "", "65536"))))
        .singleElement()
        .asString()
        .contains("does not let the sink set 'max_insert_block_size' to 1048449");
    assertThat(
            problems(
                "26.1.1.1",
                Map.of("materialized_views_ignore_errors", new Setting("1", false, "", ""))))
        .containsExactly(
            "the user's profile sets 'materialized_views_ignore_errors' to 1, but success must"
                + " mean that the rows are in the table: ALTER SETTINGS PROFILE … MODIFY SETTINGS"
                + " materialized_views_ignore_errors = 0");
  }

  private static List<String> problems(String version, Map<String, Setting> settings) {
    return new ServerInfo(version, settings).problems();
  }

  @Test
  void rejectsAReadOnlyUser() {
    create("id String, at DateTime64(3, 'UTC'), ingest_block UUID", "", 5);
    ConnectionSettings analyst =
        connection(
            "hookline_analyst", STACK.clickHouse().analystPassword(), STACK.clickHouse().port());

    assertThatThrownBy(() -> check(SCHEMA, "", analyst))
        .isInstanceOf(TargetValidationException.class)
        .hasMessageContaining("the user's profile sets 'readonly' to 2, but the sink inserts");
  }

  @Test
  void failsFastOnAWrongPassword() {
    ConnectionSettings wrong = connection("hookline_writer", "wrong", STACK.clickHouse().port());

    assertThatThrownBy(() -> check(SCHEMA, "", wrong))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot be checked (MISCONFIGURED, code 516)");
  }

  @Test
  void waitsForAnUnavailableServerWithinTheBudget() {
    ConnectionSettings unavailable = connection("hookline_writer", "x", 1);
    long started = System.nanoTime();

    assertThatThrownBy(() -> check(SCHEMA, "", unavailable, Duration.ofMillis(300)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(name() + " could not be checked within a retryBudget of 300 ms");

    assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(TIMEOUT);
  }

  private String name() {
    return server.database() + "." + table;
  }

  private void create(String columns, String partition, int window) {
    server.run(
        "CREATE TABLE "
            + name()
            + " ("
            + columns
            + ") ENGINE = MergeTree"
            + (partition.isEmpty() ? "" : " PARTITION BY " + partition)
            + " ORDER BY tuple() SETTINGS non_replicated_deduplication_window = "
            + window);
  }

  private List<String> problems(TableSchema schema, String partition) {
    TargetValidationException rejected =
        catchThrowableOfType(TargetValidationException.class, () -> check(schema, partition));
    assertThat(rejected).as("the check rejects").isNotNull();
    assertThat(rejected).hasMessageContaining("table " + name());
    return rejected.problems();
  }

  /** Asserts that there is one error and that its ALTER fixes it. Returns the error. */
  private String fixed(TableSchema schema, String partition) {
    List<String> problems = problems(schema, partition);
    assertThat(problems).hasSize(1);
    String problem = problems.get(0);
    CheckedTable.fix(server, problem);
    try {
      check(schema, partition);
    } catch (IOException | InterruptedException e) {
      throw new AssertionError("the ALTER did not fix it", e);
    }
    return problem;
  }

  private ServerInfo check(TableSchema schema, String partition)
      throws IOException, InterruptedException {
    return check(
        schema,
        partition,
        connection(
            "hookline_writer", STACK.clickHouse().writerPassword(), STACK.clickHouse().port()));
  }

  private ServerInfo check(TableSchema schema, String partition, ConnectionSettings connection)
      throws IOException, InterruptedException {
    return check(schema, partition, connection, TIMEOUT);
  }

  private ServerInfo check(
      TableSchema schema, String partition, ConnectionSettings connection, Duration retryBudget)
      throws IOException, InterruptedException {
    RetryPolicy retries =
        new RetryPolicy(retryBudget, Duration.ofMillis(20), Duration.ofMillis(50));
    TargetTable target = server.target(table, schema, partition);
    try (ServerConnection open = new ServerConnection(connection, target)) {
      return new TargetCheck(open, target, DeliveryMode.AT_LEAST_ONCE, retries).run().server();
    }
  }

  private static ConnectionSettings connection(String user, String password, int port) {
    return new ConnectionSettings(
        List.of(URI.create("http://127.0.0.1:" + port)),
        user,
        new HiddenPassword(password),
        Duration.ofMinutes(2),
        Map.of(),
        "");
  }
}
