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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The current state of an object that changes several times in a second. Payloads are invented. */
class ChangeOrderIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String FILE =
      """
      source: custom-stripe
      key: [id]
      columns:
        id: {path: data.object.id, type: String}
        status: {path: data.object.status, type: String}
        step: {path: step, type: UInt8}
      """;

  private static final String TYPES =
      "types: [s.created, s.updated, s.paused, s.resumed, s.deleted]\n";

  /** Each has the events of one second in their true order: a type, the object, the old values. */
  private static final Map<String, String> HISTORIES =
      Map.of(
          "chain",
          """
          updated | 'status': 'b' | 'status': 'a'
          updated | 'status': 'c' | 'status': 'b'
          updated | 'status': 'd' | 'status': 'c'
          updated | 'status': 'e' | 'status': 'd'""",
          "noColumn",
          """
          updated | 'status': 'a', 'n': 2 | 'n': 1
          updated | 'status': 'b', 'n': 2 | 'status': 'a'
          updated | 'status': 'b', 'n': 3 | 'n': 2""",
          "nested",
          """
          updated | 'm': {'x': 1}, 'p': {'q': {'r': 1, 's': 1}}, 'l': [1]         | 'm': {'x': null}
          updated | 'm': {'y': 2, 'x': 1}, 'p': {'q': {'s': 1, 'r': 2}}, 'l': [1] | 'm': {'y': null}, 'p': {'q': {'r': 1}}
          updated | 'm': {'x': 1, 'y': 2}, 'p': null, 'l': [1, 2]                 | 'p': {'q': {'r': 2, 's': 1}}, 'l': [1]
          updated | 'm': {'x': 1, 'y': 2}, 'p': {'t': 1}, 'l': [1, 2]             | 'p': null""",
          "backWithAnotherChange",
          """
          updated | 'status': 'b', 'n': 2 | 'status': 'a', 'n': 1
          updated | 'status': 'a', 'n': 2 | 'status': 'b'""",
          "backAfterCreation",
          """
          created | 'status': 'a' |
          updated | 'status': 'b' | 'status': 'a'
          updated | 'status': 'a' | 'status': 'b'""",
          "unreportedChange",
          """
          created | 'status': 'a', 'url': 1 |
          updated | 'status': 'b', 'url': 2 | 'status': 'a'
          updated | 'status': 'c', 'url': 3 | 'status': 'b'""",
          "oldValueIsRedacted",
          """
          updated | 'status': 'b', 'mail': 'x' | 'status': 'a'
          updated | 'status': 'c', 'mail': 'x' | 'status': 'b', 'mail': 'other'""",
          "repeated",
          """
          updated | 'status': 'b' | 'status': 'a'
          updated | 'status': 'b' | 'status': 'a'
          updated | 'status': 'c' | 'status': 'b'""",
          "unchanged",
          """
          updated | 'status': 'b' | 'status': 'a'
          updated | 'status': 'b' | 'status': 'b'
          updated | 'status': 'c' | 'status': 'b'""",
          "updateAfterALaterType",
          """
          paused  | 'status': 'paused', 'n': 1 |
          updated | 'status': 'paused', 'n': 2 | 'n': 1""");

  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_type, action, event_id, payload_time, event_time, received_at, version, payload, ingest_block)
      SELECT 'acme', {source:String}, type, {action:String}, toString(cityHash64(body)), toDateTime('2024-03-02') AS time, time,
          time + {received:UInt32}, 1, body, generateUUIDv7()
      FROM system.one ARRAY JOIN {types:Array(String)} AS type, {bodies:Array(String)} AS body""";

  private record Event(String type, String body) {}

  private OrdersTable shop;
  private TableUpdater updater;
  private int received;

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    updater = shop.newUpdater();
  }

  /** Each order of arrival is an object of its own, which gets one event in each refresh. */
  @ParameterizedTest
  @ValueSource(strings = {"", TYPES + "partial: true", TYPES + "deletedBy: [s.deleted]"})
  @Thorough(except = 2)
  void theLastChangeWinsInEveryOrderOfArrival(String rule) throws IOException {
    follow(FILE + rule);
    Map<String, List<Event>> arrivals = new TreeMap<>();
    HISTORIES.forEach(
        (name, history) -> {
          List<String> lines = history.lines().toList();
          for (List<Integer> order : permutations(lines.size())) {
            String id = name + order;
            arrivals.put(id, order.stream().map(i -> event(id, i, lines.get(i))).toList());
          }
        });

    for (int round = 0; round < 4; round++) {
      int position = round;
      store(
          arrivals.values().stream().flatMap(all -> all.stream().skip(position).limit(1)).toList());
      shop.catchUp(updater);
      assertAuditPasses();
    }

    List<String> last = new ArrayList<>();
    arrivals.forEach((id, events) -> last.add(id + " " + (events.size() - 1)));
    assertThat(shop.current("id, step")).containsExactlyElementsOf(last);
    rebuild();
    assertThat(shop.current("id, step")).containsExactlyElementsOf(last);
  }

  @Test
  void whereThePayloadsDoNotTellTheTypesAndTheReceiptDecide() throws IOException {
    follow(FILE + TYPES);
    store(
        event("back", 0, "updated | 'status': 'a' | 'status': 'b'"),
        event("back", 1, "updated | 'status': 'b' | 'status': 'a'"),
        event("ended", 1, "deleted | 'status': 'canceled', 'ends': false |"),
        event("ended", 0, "updated | 'status': 'active', 'ends': true | 'ends': false"),
        event("gap", 1, "paused | 'status': 'c', 'x': 3, 'y': 3 | 'status': 'b'"),
        event("gap", 0, "updated | 'status': 'a', 'x': 2, 'y': 2 | 'x': 1, 'y': 1"),
        event("resumed", 2, "resumed | 'status': 'a' |"),
        event("resumed", 1, "updated | 'status': 'a' | 'status': 'b'"),
        event("resumed", 0, "updated | 'status': 'b' | 'status': 'a'"));
    shop.catchUp(updater);
    assertThat(shop.current("id, step")).containsExactly("back 1", "ended 1", "gap 1", "resumed 2");

    follow(FILE + TYPES + "deletedBy: [s.deleted]");
    assertThat(shop.current("id")).containsExactly("back", "gap", "resumed");
  }

  @Test
  void theOrderOutlivesThePayloadsAndTheErasedTexts() throws IOException {
    follow(FILE);
    store(event("s", 2, "updated | 'status': 'd' | 'status': 'c'"));
    store(event("s", 0, "updated | 'status': 'b' | 'status': 'a'"));
    shop.catchUp(updater);
    shop.expirePayloads();
    shop.run(
        "ALTER TABLE typed_orders UPDATE string_status = NULL WHERE true SETTINGS mutations_sync = 2");

    store(event("s", 1, "updated | 'status': 'c' | 'status': 'b'"));
    shop.catchUp(updater);

    assertThat(shop.current("* EXCEPT (event_id, event_time, received_at)"))
        .containsExactly("acme s.updated s NULL 2");
    assertAuditPasses();
  }

  @Test
  void aTableWithoutHashesReadsItsPayloadsAgainOnce() throws IOException {
    store(event("s", 1, "updated | 'status': 'c' | 'status': 'b'"));
    store(event("s", 0, "updated | 'status': 'b' | 'status': 'a'"));
    shop.apply(FILE);
    // This is the table as 0.7.0 wrote it.
    String comment =
        shop.run(
                "SELECT comment FROM system.tables WHERE database = currentDatabase() AND name = 'typed_orders'")
            .get(0);
    shop.run("ALTER TABLE typed_orders DROP COLUMN field_hashes, DROP COLUMN change_hashes");
    shop.run(
        "ALTER TABLE typed_orders MODIFY COMMENT "
            + Literals.of(comment.replaceFirst(",\"previous\":\\{.*?}", "")));
    assertThat(TypedTables.list(shop.writer()).get(0).previousValues()).isEmpty();

    follow(FILE);

    assertThat(shop.current("status")).containsExactly("c");
    assertThat(shop.apply(FILE)).isEmpty();
  }

  @Test
  void theAuditFindsAStaleStateAndWrongHashes() throws IOException {
    store(event("s", 0, "updated | 'status': 'b' | 'status': 'a'"));
    store(event("s", 1, "updated | 'status': 'c' | 'status': 'b'"));
    follow(FILE);
    store(event("s", 2, "updated | 'status': 'd' | 'status': 'c'"));
    shop.fill();
    assertThat(auditOfLastReceived()).hasSize(1);

    shop.run(
        "ALTER TABLE typed_orders UPDATE change_hashes = map() WHERE true SETTINGS mutations_sync = 2");
    assertThat(wrongValues()).isEqualTo(3);
  }

  @Test
  void oddAndLargePayloadsAndTiesStopNothing() throws IOException {
    follow(FILE);
    String wide =
        IntStream.range(0, 3000).mapToObj("'k%d': 1"::formatted).collect(Collectors.joining(", "));
    store(
        event("odd", 0, "updated | 'a': 1, 'a': {'': [], 'a': {}} | 'a': {'a': 1}, 'a': 2"),
        new Event("s.updated", "{'data': {'object': {'id': 'odd'}, 'previous_attributes': [1]}}"),
        new Event("s.updated", "{'data': {'object': 5, 'previous_attributes': {'a': 1}}}"),
        new Event("s.updated", "{'broken"),
        event("wide", 0, "updated | %s | %<s".formatted(wide)));
    store(
        IntStream.range(0, 150)
            .mapToObj(i -> event("many", 0, "updated | 'n': %d | 'n': -1".formatted(i)))
            .toList());
    store(event("many", 1, "updated | 'n': -1 | 'n': -2"));
    shop.catchUp(updater);

    assertThat(shop.current("id, step")).containsExactly("many 1", "odd NULL", "wide 0");
    assertAuditPasses();
  }

  @ParameterizedTest
  @CsvSource({
    "github, issues, edited, issue, from",
    "gitea, pull_request, edited, pull_request, from",
    "gitlab, merge_request, update, object_attributes, previous"
  })
  @Thorough(except = 1)
  void theChangesOfAGitHostTellTheOrderToo(
      String source, String type, String action, String object, String member) throws IOException {
    String body =
        "{'%s': {'id': 1, 'title': '%%s', 'updated_at': 1709337600}, 'changes': {'title': {'%s': '%%s', 'current': '%%1$s'}}}"
            .formatted(object, member);
    follow(
        """
        source: %s
        types: [%s.opened, %<s, %<s.closed]
        key: [id]
        version: updated_at
        columns:
          id: {path: %s.id, type: UInt64}
          title: {path: %<s.title, type: String}
          updated_at: {path: %<s.updated_at, type: DateTime}"""
            .formatted(source, type, object));

    store(source, action, List.of(new Event(type, body.formatted("c", "b"))));
    store(source, action, List.of(new Event(type, body.formatted("b", "a"))));
    shop.catchUp(updater);
    assertThat(shop.current("title")).containsExactly("c");

    store(source, "closed", List.of(new Event(type, body.formatted("closed", "closed"))));
    shop.catchUp(updater);
    assertThat(shop.current("title")).containsExactly("closed");
    assertAuditPasses();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          s.new_status_id | s.previous_status_id | 's': {'new_status_id': %d, 'previous_status_id': %d}
          status          | oldStatus            | 'status': %d, 'oldStatus': %d
          current.status  | previous.status      | 'current': {'status': %d}, 'previous': {'status': %d}
          data.object.s   | data.object.prev_s   | 'data': {'object': {'s': %d, 'prev_s': %d}}
          to_state        | from_state           | 'to_state': %d, 'from_state': %d
          """)
  @Thorough(except = {1, 2})
  void aColumnWithThePreviousValueOfAnotherTellsTheOrderToo(String now, String before, String json)
      throws IOException {
    follow(
        """
        source: custom-desk
        key: [id]
        columns:
          id: {path: [id, data.object.id], type: String}
          status: {path: %s, type: UInt8}
          before: {path: %s, type: UInt8}"""
            .formatted(now, before));
    for (int arrival = 0; arrival < 3; arrival++) {
      List<Event> events = new ArrayList<>();
      for (List<Integer> order : permutations(3)) {
        int step = order.get(arrival);
        events.add(
            new Event(
                "changed", "{'id': '%s', %s}".formatted(order, json.formatted(step + 1, step))));
      }
      store("custom-desk", "", events);
      shop.catchUp(updater);
    }

    assertThat(shop.current("status")).hasSize(6).containsOnly("3");
    assertAuditPasses();
  }

  @Test
  void previousValuesMayRepeatAndMixStringsWithNumbers() throws IOException {
    follow(
        """
        source: custom-desk
        key: [id]
        columns:
          id: {path: id, type: String}
          status: {path: status, type: Float64}
          before: {path: old_status, type: Float64}""");
    List<String> histories =
        List.of(
            "1>7 1>7 7>10",
            "1>7 7>7 7>10",
            "1>7 7>7 7>7 7>10",
            "1>7 7>8 7>8 8>10",
            "1>7 7>10 10>7 7>10",
            "1>'7' 7>8 '8'>10",
            "1>'7.50' 7.5>'80.0' 80>10");
    for (int arrival = 0; arrival < 4; arrival++) {
      List<Event> events = new ArrayList<>();
      for (String history : histories) {
        String[] changes = history.split(" ", -1);
        for (List<Integer> order : permutations(changes.length)) {
          if (arrival < order.size()) {
            String[] values = changes[order.get(arrival)].split(">", -1);
            String body =
                "{'id': '%s', 'arrival': %d, 'old_status': %s, 'status': %s}"
                    .formatted(history.replace('\'', '`') + order, arrival, values[0], values[1]);
            events.add(new Event("changed", body));
          }
        }
      }
      store("custom-desk", "", events);
      shop.catchUp(updater);
    }

    assertThat(shop.current("id, status"))
        .hasSize(96)
        .filteredOn(row -> !row.endsWith(" 10"))
        .isEmpty();
    assertAuditPasses();
  }

  private static Event event(String id, int step, String line) {
    String[] parts = line.split("\\|", -1);
    String previous = parts[2].isBlank() ? "" : ", 'previous_attributes': {" + parts[2] + "}";
    return new Event(
        "s." + parts[0].strip(),
        "{'step': %d, 'data': {'object': {'id': '%s', %s}%s}}"
            .formatted(step, id, parts[1], previous));
  }

  static List<List<Integer>> permutations(int size) {
    if (size == 0) {
      return List.of(List.of());
    }
    List<List<Integer>> all = new ArrayList<>();
    for (List<Integer> shorter : permutations(size - 1)) {
      for (int i = 0; i < size; i++) {
        List<Integer> order = new ArrayList<>(shorter);
        order.add(i, size - 1);
        all.add(order);
      }
    }
    return all;
  }

  /** Stores events that are received one after the other. */
  private void store(Event... events) {
    for (Event event : events) {
      store(List.of(event));
    }
  }

  private void store(List<Event> events) {
    store("custom-stripe", "", events);
  }

  /** Stores events that are received together, after all others. */
  private void store(String source, String action, List<Event> events) {
    shop.writer()
        .execute(
            Sql.of(INSERT)
                .bind("source", source)
                .bind("action", action)
                .bind("received", ++received)
                .bind("types", events.stream().map(Event::type).toList())
                .bind(
                    "bodies",
                    events.stream().map(event -> event.body().replace('\'', '"')).toList()));
  }

  private void follow(String file) throws IOException {
    assertThat(shop.apply(file)).doesNotContain("error");
    shop.catchUp(updater);
  }

  private void rebuild() {
    new AggregateStore(shop.writer(), AggregateCatalog.list(shop.writer()).get(0)).rebuild();
  }

  private void assertAuditPasses() {
    assertThat(shop.auditAggregates()).isEmpty();
    assertThat(auditOfLastReceived()).isEmpty();
    assertThat(shop.auditAggregates("received_at = toDateTime('2024-03-02') + 1", "false"))
        .isEmpty();
    assertThat(wrongValues()).isZero();
  }

  private List<String> auditOfLastReceived() {
    return shop.auditAggregates("received_at = toDateTime('2024-03-02') + " + received, "false");
  }

  private long wrongValues() {
    var scope = new TableComparison.Scope(Instant.now(), Optional.empty(), List.of());
    return new TypedTableAuditor(shop.writer(), TypedTables.list(shop.writer()).get(0), scope)
        .compareValues()
        .wrong();
  }
}
