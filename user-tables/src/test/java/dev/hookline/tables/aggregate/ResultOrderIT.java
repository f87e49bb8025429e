package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of one second's events that have no previous values. Payloads are invented. */
class ResultOrderIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String FILE =
      """
      key: [id]
      columns:
        id: {path: issue.id, type: String}
        state: {path: issue.state, type: String}
        labels: {path: "issue.labels.*", type: String}
        assignee: {path: issue.assignee.id, type: UInt8}
        priority: {path: issue.priority, type: "Decimal(18, 2)"}
        locked: {path: issue.locked, type: Bool}
        updated_at: {path: issue.updated_at, type: DateTime}
        step: {path: step, type: UInt8}
      """;

  /** Each is the true order of one second's events: a verb, and the object after it. */
  private static final List<String> HISTORIES =
      List.of(
          "created state=open | auto_dismissed state=dismissed",
          "opened state=open | edited state=open",
          "closed state=closed | labeled state=closed labels=a",
          "labeled state=open labels=a | closed state=closed labels=a",
          "closed state=CLOSED | edited state=CLOSED priority=2",
          "labeled state=closed labels=a | reopened state=open labels=a",
          "reopened state=open | locked state=open locked=true",
          "labeled labels=a | labeled labels=a,b | labeled labels=a,b,c",
          "unlabeled labels=a,b | unlabeled labels=b",
          "closed state=closed labels=a | unlabeled state=closed",
          "labeled state=open labels=a,b | closed state=closed labels=a,b | unlabeled state=closed labels=b",
          "unlabeled state=open | closed state=closed | labeled state=closed labels=b",
          "priority_changed priority=1 | assigned priority=1 assignee=7",
          "opened state=open | closed state=closed | assigned state=closed assignee=7",
          "priority_changed priority=1 | priority_changed priority=2 | closed state=closed priority=2",
          "priority_changed priority=1 | assigned priority=1 assignee=7 | priority_changed priority=2 assignee=7 | assigned priority=2 assignee=8",
          "assigned assignee=6 | assigned assignee=7 | assigned assignee=8 | locked assignee=8 locked=true",
          "assigned assignee=7 | priority_changed priority=1 assignee=7 | priority_changed priority=2 assignee=7 | assigned priority=2 assignee=8",
          "priority_changed priority=2 | labeled priority=2 labels=a | priority_changed priority=4 labels=a | priority_changed priority=1 labels=a | labeled priority=1 labels=a,b",
          "priority_changed priority=1 | assigned priority=1 assignee=7 | priority_changed priority=2 assignee=7 | assigned priority=2 assignee=8 | priority_changed priority=3 assignee=8",
          "assigned assignee=7 | closed state=closed assignee=7 | labeled state=closed assignee=7 labels=a | assigned state=closed assignee=8 labels=a | unlabeled state=closed assignee=8");

  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_type, action, event_id, payload_time, event_time, received_at, version, payload, ingest_block)
      SELECT 'acme', {source:String}, if({source:String} = 'github', 'issues', 'Ticket/' || verb), if({source:String} = 'github', verb, ''),
          toString(cityHash64(body)), toDateTime('2024-03-02', 'UTC') - (verb = 'closed') * {early:UInt8} AS time, time,
          toDateTime('2024-03-02', 'UTC') + {received:UInt32}, 1, body, generateUUIDv7()
      FROM system.one ARRAY JOIN {verbs:Array(String)} AS verb, {bodies:Array(String)} AS body""";

  private record Event(String verb, String body) {}

  private OrdersTable shop;
  private TableUpdater updater;
  private String source = "custom-desk";
  private int closingIsEarlyBy;
  private int received;

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    updater = shop.newUpdater();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "partial: true"})
  @Thorough(except = 1)
  void anySendersLastEventWinsInEveryOrderOfArrival(String rule) throws IOException {
    assertLastEventWins(rule);
  }

  @Test
  void anActionCountsThoughTheFileNamesNone() throws IOException {
    source = "github";
    assertLastEventWins("types: [issues]");
  }

  /** The closing is dated by closed_at, which here falls into the previous day. */
  @Test
  void aShownResultCountsBeforeTheOrderInTheFile() throws IOException {
    source = "github";
    closingIsEarlyBy = 1;
    assertLastEventWins(
        "types: [issues.opened, issues, issues.reopened, issues.closed]\nversion: updated_at");
  }

  @Test
  void theFileDecidesIfNoEventShowsTheResultOfAnother() throws IOException {
    follow("types: [Ticket/started, Ticket/edited, Ticket/ended, Ticket/created]");
    store(
        List.of(
            event("a", 2, "ended state=done"),
            event("b", 1, "created state=new"),
            event("a", 0, "started state=started"),
            event("a", 1, "edited state=started priority=1"),
            event("b", 0, "ended state=done")));

    assertThat(shop.current("id, step")).containsExactly("a 2", "b 1");
  }

  @Test
  void theReceiptDecidesIfAnyEventCanBeTheLast() throws IOException {
    follow("");
    List<String> circle =
        List.of(
            "closed state=closed",
            "labeled state=closed labels=a",
            "reopened state=open labels=a",
            "unlabeled state=open");
    for (int step = 0; step < circle.size(); step++) {
      store(
          List.of(
              event("a", step, circle.get(step)),
              event("b", step, circle.get((step + 1) % circle.size()))));
    }

    assertThat(shop.current("id, step")).containsExactly("a 3", "b 3");
  }

  @Test
  void whatAllEventsShowIsNoResult() throws IOException {
    follow("  ticket_date: {path: issue.ticket_date, type: String}");
    List<String> verbs = List.of("update", "updated", "edited");
    store(verbs.stream().map(verb -> event(verb, 0, "closed state=closed")).toList());
    store(verbs.stream().map(verb -> event(verb, 1, verb + " state=open")).toList());

    assertThat(shop.current("step")).containsExactly("1", "1", "1");
  }

  @Test
  void aTieThatGetsTooLargeFallsBackToTheReceipt() throws IOException {
    follow("");
    store(List.of(event("a", 0, "labeled state=closed labels=a")));
    store(List.of(event("a", 1, "closed state=closed")));
    store(IntStream.range(2, 30).mapToObj(i -> event("a", i, "edited state=open")).toList());
    store(List.of(event("a", 30, "edited state=open")));

    assertThat(shop.current("step")).containsExactly("30");
  }

  /** Each order of arrival is an object of its own, which gets one event in each refresh. */
  private void assertLastEventWins(String rule) throws IOException {
    follow(rule);
    Map<String, List<Event>> arrivals = new TreeMap<>();
    for (String history : HISTORIES) {
      List<String> steps = List.of(history.split(" \\| ", -1));
      List<List<Integer>> orders = new ArrayList<>(ChangeOrderIT.permutations(steps.size()));
      Collections.shuffle(orders, new Random(1));
      for (List<Integer> order : orders.subList(0, Math.min(orders.size(), 24))) {
        String id = history + order;
        arrivals.put(id, order.stream().map(i -> event(id, i, steps.get(i))).toList());
      }
    }
    for (int round = 0; round < 5; round++) {
      int position = round;
      store(
          arrivals.values().stream().flatMap(all -> all.stream().skip(position).limit(1)).toList());
    }

    List<String> last = new ArrayList<>();
    arrivals.forEach((id, events) -> last.add(id + " " + (events.size() - 1)));
    assertThat(shop.current("id, step")).containsExactlyInAnyOrderElementsOf(last);
    assertThat(shop.auditAggregates()).isEmpty();
    new AggregateStore(shop.writer(), AggregateCatalog.list(shop.writer()).getFirst()).rebuild();
    assertThat(shop.current("id, step")).containsExactlyInAnyOrderElementsOf(last);
  }

  private static Event event(String id, int step, String description) {
    String[] words = description.split("[ =]", -1);
    Map<String, String> fields =
        new TreeMap<>(
            Map.of(
                "state", "open", "labels", "", "assignee", "", "priority", "0", "locked", "false"));
    for (int i = 1; i < words.length; i += 2) {
      fields.put(words[i], words[i + 1]);
    }
    String body =
        "{'step': %d, 'issue': {'id': '%s', 'updated_at': 1709337600, 'ticket_date': 'today', 'state': '%s', 'labels': [%s], 'assignee': {'id': '%s'}, 'priority': %s, 'locked': %s}}"
            .formatted(
                step,
                id,
                fields.get("state"),
                fields.getOrDefault("labels", "").replaceAll("\\w", "'$0'"),
                fields.get("assignee"),
                fields.get("priority"),
                fields.get("locked"));
    return new Event(words[0], body.replace('\'', '"'));
  }

  /** Stores events that are received together, after all others, and audits them. */
  private void store(List<Event> events) {
    shop.writer()
        .execute(
            Sql.of(INSERT)
                .bind("source", source)
                .bind("early", closingIsEarlyBy)
                .bind("received", ++received)
                .bind("verbs", events.stream().map(Event::verb).toList())
                .bind("bodies", events.stream().map(Event::body).toList()));
    shop.catchUp(updater);
    String newest = "received_at = toDateTime('2024-03-02', 'UTC') + " + received;
    assertThat(shop.auditAggregates(newest, "false")).isEmpty();
  }

  private void follow(String rule) throws IOException {
    assertThat(shop.apply("source: " + source + "\n" + FILE + rule)).doesNotContain("error");
    shop.catchUp(updater);
  }
}
