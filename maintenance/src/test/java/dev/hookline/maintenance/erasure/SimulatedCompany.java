package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.simulator.acme.OrganisationHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Test data: a month of events of a simulated company, which name the employee Barbara in many
 * different ways.
 */
public final class SimulatedCompany {

  /** Matches Barbara's names and addresses in any encoding, but not the other user barbara2. */
  static final String HER_STRINGS = "(?i)barbara([^2]|$)|liskov|b@mit";

  private static final Instant END = Instant.parse("2026-03-15T12:00:00Z");

  private static final String PUSH =
      """
      {'ref':'refs/%s','before':'%s','after':'%s','repository':{'id':7,'full_name':'acme/tools','default_branch':'main'},
       'sender':{'id':8,'login':'barbara2','type':'User'},'head_commit':{'id':'%3$s'},
       'commits':[{'id':'%3$s','distinct':true,'timestamp':'2026-03-02T10:00:00Z','added':['docs/barbara/notes.md'],
         'message':'Ask @Barbara\\n\\nCo-authored-by: B. Liskov \\u003cb@mit.example\\u003e',
         'author':{'name':'Barbara Liskov','email':'B@mit.example','username':'barbara'}}]}""";

  /** An event from Jira Data Center, where an account's id is its first login. */
  private static final String ISSUE =
      """
      {'timestamp':1772445600000,'webhookEvent':'jira:issue_created',
       'user':{'key':'bliskov','name':'bliskov','displayName':'Prof. Liskov','emailAddress':'liskov@acme.example'},
       'issue':{'id':'9','key':'OPS-1','fields':{'summary':'Ask [~bliskov]','project':{'id':'9','key':'OPS'},
         'created':'2026-03-02T10:00:00.000+0000','assignee':{'key':'bliskov','name':'bliskov'}}}}""";

  private static final List<NormalizedEvent> EVENTS = events();

  private SimulatedCompany() {}

  /** Writes what the job would write. A second call simulates a replay of the events. */
  public static void write(ClickHouseClient writer) {
    EventLoader rows = new EventLoader(writer);
    String block = UUID.randomUUID().toString();
    // The view adds up late events itself. So only Barbara's hour in Jira needs a row.
    EVENTS.forEach(
        event ->
            rows.add(
                event,
                Map.of(
                    "late",
                    event.identity().eventId().equals("issue") ? 0 : 1,
                    "ingest_block",
                    block)));
    rows.flush();
    writeHour(writer);
    writer.text(
        "INSERT INTO rejected_events (topic, reason, detail, payload, ingest_block) VALUES ('other', 'malformed_body',"
            + " 'near barbara', 'payload=%7B%22name%22%3A%22Barbara+Liskov%22\\xFF', generateUUIDv7())",
        "TSV");
  }

  /** Writes the hourly activity row that the job would write for Barbara's one Jira event. */
  static void writeHour(ClickHouseClient writer) {
    writer.text(
        "INSERT INTO employee_metrics_hourly (org, source, person_id, hour, issues_created, events, version, ingest_block)"
            + " VALUES ('acme', 'jira', 'bliskov', '2026-03-02 10:00:00', 1, 1, 1, generateUUIDv7())",
        "TSV");
  }

  /** Returns the tables in which any column of any stored row has one of Barbara's strings. */
  public static List<String> tablesWithHerStrings(ClickHouseClient writer) {
    Sql tables =
        Sql.of(
            "SELECT name FROM system.tables WHERE database = currentDatabase() AND engine NOT LIKE '%View'");
    String search =
        writer.strings(tables).stream()
            .map(
                table ->
                    "SELECT DISTINCT '%1$s' AS name FROM %1$s WHERE match(toValidUTF8(toString(tuple(*))), %2$s)"
                        .formatted(table, Literals.of(HER_STRINGS)))
            .collect(Collectors.joining(" UNION ALL "));
    return writer.text("SELECT name FROM (" + search + ") ORDER BY name", "TSV").lines().toList();
  }

  private static List<NormalizedEvent> events() {
    List<NormalizedEvent> events = new ArrayList<>();
    new OrganisationHistory(1, END)
        .size(4, 2)
        .webhooks()
        .forEach(
            hook ->
                events.add(
                    Bodies.normalize(
                        new EventIdentity("acme", hook.source(), hook.deliveryId()),
                        hook.eventType(),
                        hook.body(),
                        hook.at())));
    events.add(event("github", "push", "branch", push("heads/main")));
    events.add(event("github", "push", "tag", push("tags/barbara/v1")));
    events.add(event("jira", "jira:issue_created", "issue", ISSUE));
    return List.copyOf(events);
  }

  private static String push(String ref) {
    return PUSH.formatted(ref, "a".repeat(40), "b".repeat(40));
  }

  private static NormalizedEvent event(String source, String type, String id, String body) {
    return Bodies.normalize(
        new EventIdentity("acme", source, id),
        type,
        json(body).getBytes(UTF_8),
        Instant.parse("2026-03-02T10:00:01Z"));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
