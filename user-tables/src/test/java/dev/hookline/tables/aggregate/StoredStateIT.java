package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableComparison;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.tables.typed.TypedTableAuditor;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredStateIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final int YEARS = 300_000_000;
  private static final String FILE =
      """
      source: custom-shop
      key: [id]
      deletedBy: [deleted]
      columns:
        id: {path: id, type: String}
        plan: {path: plan, type: String}
        tags: {path: tags.*, type: Int64}
        rev: {path: rev, type: String}
      """;

  @TempDir Path folder;
  private OrdersTable shop;
  private TableUpdater updater;
  private final Set<String> auditedAlone = new HashSet<>();

  @BeforeEach
  void create() throws IOException {
    shop = OrdersTable.create(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    updater = shop.newUpdater();
  }

  @Test
  void thePositionInABatchDecidesBeforeTheId() throws IOException {
    store("z", "set", 0, "'plan': 'free'");
    store("a", "set", 0, "'plan': 'pro'");
    shop.run(
        "ALTER TABLE normalized_events UPDATE batch_position = 300 WHERE event_id = 'a' SETTINGS mutations_sync = 2");
    follow(FILE);
    assertState("pro []");
  }

  @Test
  void aTimeInTheFutureLosesToEveryOther() throws IOException {
    follow(FILE);
    store("1", "set", YEARS, "'plan': 'free'");
    assertState("free []");
    store("2", "set", -YEARS, "'plan': 'pro'");
    assertState("pro []");
    store("3", "deleted", 0, "'x': 0");
    assertState();
  }

  @Test
  void aPartialUpdateChangesOnlyThePathsThatItHas() throws IOException {
    follow(FILE + "partial: true");
    store("5", "set", 5, "'plan': 'pro'");
    assertState("pro []");
    store("1", "set", 1, "'plan': 'free', 'tags': [1]");
    assertState("pro [1]");
    store("2", "deleted", 2, "'tags': [2]");
    assertState("pro []");
    store("6", "set", 6, "'plan': null, 'tags': [6]");
    assertState("NULL [6]");
    store("7", "set", 7, "'tags': []");
    assertState("NULL []");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a.b.c       | {'b': {'c': 'x'}} | {}         | null
          a.b.c       | {'b': {'c': 'x'}} | {'b': {}}  | {'b': null}
          a["b.c"].d  | {'b.c': {'d': 'x'}} | {'b': null} | {'b.c': null}
          a.0.c       | [{'c': 'x'}]      | [{}]       | [null]
          a[1].c      | [0, {'c': 'x'}]   | 'null'     | []
          """)
  @Thorough(except = {1, 4})
  void aNullParentClearsWhatIsUnderIt(String path, String set, String keeps, String clears)
      throws IOException {
    follow(
        FILE.replace("path: plan", "path: '" + path + "'").replace("tags.*", "t.l.*")
            + "partial: true");
    store("1", "set", 1, "'t': {'l': [1]}, 'a': " + set);
    store("2", "set", 2, "'a': " + keeps);
    assertState("x [1]");
    store("3", "set", 3, "'t': null, 'a': " + clears);
    store("4", "set", 4, "'other': null");
    assertState("NULL []");
  }

  @Test
  void aPartialTableThatIgnoredNullParentsIsReadAgainOnce() throws IOException {
    String file = FILE.replace("path: plan", "path: plan.name") + "partial: true";
    store("1", "set", 1, "'plan': {'name': 'pro'}");
    store("2", "set", 2, "'plan': null");
    shop.apply(file);
    // This is the table as 0.6.0 wrote it.
    shop.storeRulesInComment("typed_orders", "");
    shop.run(
        "ALTER TABLE typed_orders UPDATE has_string_plan = false WHERE event_id = '2' SETTINGS mutations_sync = 2");
    assertThat(wrongValues()).hasSize(1);

    follow(file);

    assertState("NULL []");
    assertThat(wrongValues()).isEmpty();
    assertThat(shop.apply(file)).doesNotContain("changed");
  }

  @Test
  void rulesInAColumnsCommentCauseNoRebuild() throws IOException {
    String file = FILE + "partial: true";
    shop.apply(file);
    long revision = TypedTables.list(shop.writer()).get(0).revision();

    for (String more : List.of("", "; times may be compact")) {
      shop.storeRulesInComment("typed_orders", "null parents clear values" + more);
      shop.apply(file);

      assertThat(TypedTables.list(shop.writer()).get(0).revision()).isEqualTo(revision);
    }
  }

  @Test
  void aStateOfTheLastReleaseIsBuiltAgainOnce() throws IOException {
    store("1", "set", 1, "'plan': 'free'");
    follow(FILE);
    Aggregate current = AggregateCatalog.list(shop.writer()).get(0);
    Aggregate old = new Aggregate(current.name(), current.input(), null, 0);
    String view = shop.writer().text("SHOW CREATE migrated_own.orders_current", "TSVRaw");
    shop.run("RENAME TABLE %s TO %s".formatted(current.storedName(), old.storedName()));
    shop.run(
        "ALTER TABLE %s MODIFY COMMENT %s".formatted(old.storedName(), Literals.of(old.toJson())));
    shop.run(
        view.replace("CREATE", "CREATE OR REPLACE")
            .replace(current.storedName(), old.storedName()));
    store("2", "set", 2, "'plan': 'pro'");
    shop.fill();

    assertThat(shop.apply(FILE)).contains("rebuilt migrated_own.orders_current");

    assertThat(shop.current("plan")).containsExactly("pro");
    assertThat(shop.apply(FILE)).doesNotContain("rebuilt");
  }

  private List<String> wrongValues() {
    var scope = new TableComparison.Scope(Instant.now(), Optional.empty(), List.of());
    return new TypedTableAuditor(shop.writer(), TypedTables.list(shop.writer()).get(0), scope)
        .compareValues()
        .examples();
  }

  @Test
  void partialCanBeTurnedOnOnlyWhileThePayloadsExist() throws IOException {
    store("1", "set", 1, "'plan': 'free', 'tags': [1]");
    store("2", "set", 2, "'plan': null");
    follow(FILE);
    assertState("NULL []");
    follow(FILE + "partial: true");
    assertState("NULL [1]");
    follow(FILE);
    shop.expirePayloads();
    assertThat(shop.apply(FILE + "partial: true")).contains("error", "orders.yaml: partial:");
  }

  @Test
  void aLateDeletionWithoutAVersionUncoversTheObjectsSecondLife() throws IOException {
    follow(FILE + "version: rev\npartial: true");
    store("1", "set", 1, "'rev': 'b', 'plan': 'old', 'tags': [1]");
    store("3", "set", 3, "'rev': 'a', 'plan': 'new'");
    assertState("old [1]");
    store("2", "deleted", 2, "'x': 0");
    assertState("new []");
    store("0", "set", 0, "'rev': 'z', 'plan': 'older'");
    assertState("new []");
  }

  @ParameterizedTest
  @CsvSource({
    "Int64, -9223372036854775808, -1",
    "UInt64, 1, 18446744073709551615",
    "Date, 1950-01-01, 2020-01-01",
    "DateTime64(6), 2020-01-01T00:00:00.000001Z, 2020-01-01T00:00:00.000002Z",
    "DateTime, 2200-01-01, 1950-01-01",
    "Float64, -0.5, -0.25"
  })
  @Thorough(except = {1, 4, 5})
  void theVersionDecidesBeforeTheTime(String type, String older, String newer) throws IOException {
    store("1", "set", 1, "'plan': 'pro', 'rev': '" + newer + "'");
    store("2", "set", 2, "'rev': '" + older + "'");
    store("3", "set", 3, "'rev': null");
    follow(FILE.replace("rev, type: String", "rev, type: " + type) + "version: rev");
    assertState("pro []");
  }

  @Test
  void theIdDecidesBetweenRowsThatAreAddedOneByOne() throws IOException {
    follow(FILE);
    store("b", "set", 0, "'plan': 'b'");
    assertState("b []");
    store("a", "set", 0, "'plan': 'a'");
    assertState("b []");
  }

  @Test
  void onlyTheFirstDeliveryCountsInAnyOrder() throws IOException {
    follow(FILE);
    shop.run("SYSTEM STOP MERGES typed_orders");
    store("1", "set", 0, "'plan': 'free'");
    store("2", "set", 0, "'plan': 'pro'");
    assertState("pro []");
    shop.store("custom-shop", "set", "1", 0, 999, "{\"id\": \"u\", \"plan\": \"free\"}");
    assertState("pro []");
    shop.store("custom-shop", "set", "2", 0, -999, "{\"id\": \"u\", \"plan\": \"pro\"}");
    assertState("free []");
  }

  @Test
  void aBuildKeepsTheRowsThatAnotherWorkerAddsMeanwhile() throws IOException {
    store("1", "set", 1, "'plan': 'free'");
    follow(FILE);
    try (AggregateBuild build = buildUpToItsSwap()) {
      store("2", "set", 2, "'plan': 'pro'");
      assertState("pro []");
      assertThat(build.advance(Duration.ZERO)).isEqualTo(AggregateBuild.Result.SWAPPED_IN);
    }
    assertThat(shop.current("plan")).containsExactly("pro");
    Optional<String> marker = store().marker();
    assertState("pro []");
    assertThat(store().marker()).as("the other worker builds nothing").isEqualTo(marker);
  }

  @Test
  void aBuildFromBeforeAnErasureCannotBringTheValueBack() throws IOException {
    store("1", "set", 1, "'plan': 'secret'");
    follow(FILE);
    try (AggregateBuild build = buildUpToItsSwap()) {
      shop.run(
          "ALTER TABLE typed_orders UPDATE string_plan = NULL WHERE true SETTINGS mutations_sync = 2");
      assertThat(shop.auditAggregates())
          .singleElement()
          .asString()
          .contains("orders_current", "1 object");
      store().rebuild();
      assertThat(build.advance(Duration.ZERO)).isEqualTo(AggregateBuild.Result.ABORTED);
    }
    assertThat(shop.current("plan")).containsExactly("NULL");
  }

  @Test
  void anEmptiedStateShowsNothingUntilItIsRebuilt() throws IOException {
    store("1", "set", 1, "'plan': 'free'");
    store("2", "set", 2, "'plan': 'pro'");
    follow(FILE);
    store().empty();
    store().add(Sql.of("event_id = '1'"));
    assertThat(shop.current("plan")).isEmpty();
    assertThat(shop.auditAggregates()).hasSize(1);
    assertState("pro []");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "partial: true", "version: rev"})
  @Thorough(except = 2)
  void theAuditOfNewEventsFindsAMissingStaleOrWrongState(String rule) throws IOException {
    follow(FILE + rule);
    store("1", "set", 1, "'plan': 'free', 'rev': 'a'");
    shop.fill();
    assertThat(audit("1")).as("missing").singleElement().asString().contains("1 object");
    assertState("free []");

    store("2", "set", 2, "'plan': 'pro', 'rev': 'b'");
    shop.fill();
    assertThat(audit("1")).as("a later event that the worker has not added").isEmpty();
    assertThat(audit("2")).as("stale").hasSize(1);
    assertState("pro []");

    store("3", "deleted", 3, "'x': 0");
    shop.fill();
    assertThat(audit("3")).as("not deleted").hasSize(1);
    assertState();

    store("4", "set", 4, "'plan': 'max', 'rev': 'c'");
    assertState("max []");
    shop.run(
        "ALTER TABLE typed_orders UPDATE string_plan = 'other' WHERE event_id = '4' SETTINGS mutations_sync = 2");
    assertThat(audit("4")).as("wrong").hasSize(1);
  }

  @Test
  void aHigherRankDoesNotExcuseAWrongValueOfTheSameEvent() throws IOException {
    store("1", "set", 1, "'plan': 'free'");
    follow(FILE);
    shop.run(
        "INSERT INTO %s SELECT * REPLACE (_rank + 1 AS _rank, 'x' AS _string_plan) FROM %<s WHERE org = 'acme'"
            .formatted(AggregateCatalog.list(shop.writer()).get(0).storedName()));
    assertThat(audit("1")).hasSize(1);
  }

  @Test
  void aDeletionThatIsNotAddedYetIsLeftToItsOwnAudit() throws IOException {
    store("1", "set", 1, "'plan': 'free', 'rev': 'a'");
    follow(FILE + "version: rev");
    shop.store("custom-shop", "deleted", "2", 2, 2, "{\"id\": \"u\"}");
    shop.fill();
    assertThat(audit("1")).isEmpty();
    assertThat(audit("2")).hasSize(1);
    assertState();
  }

  private List<String> audit(String eventId) {
    return shop.auditAggregates("event_id = '" + eventId + "'", "false");
  }

  private AggregateBuild buildUpToItsSwap() {
    AggregateBuild build = store().newBuild();
    build.advance(Duration.ZERO);
    build.advance(Duration.ZERO);
    return build;
  }

  private AggregateStore store() {
    return new AggregateStore(shop.writer(), AggregateCatalog.list(shop.writer()).get(0));
  }

  private void store(String id, String type, int second, String fields) {
    shop.store(
        "custom-shop", type, id, second, 0, ("{'id': 'u', " + fields + "}").replace('\'', '"'));
  }

  private void follow(String file) throws IOException {
    assertThat(shop.apply(file)).doesNotContain("error");
    shop.catchUp(updater);
  }

  private void assertState(String... rows) {
    shop.catchUp(updater);
    assertThat(shop.current("plan, tags")).containsExactly(rows);
    assertThat(shop.auditAggregates()).isEmpty();
    // Each event is audited alone only once, because that query is slow.
    for (String id : shop.run("SELECT DISTINCT event_id FROM normalized_events")) {
      if (auditedAlone.add(id)) {
        assertThat(audit(id)).as("the audit of event %s alone", id).isEmpty();
      }
    }
  }
}
