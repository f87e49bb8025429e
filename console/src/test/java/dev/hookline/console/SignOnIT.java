package dev.hookline.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.testing.SimulatedDatabase;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.RawHttp;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Asks every route of the console, with every panel and explanation, as each kind of user. */
class SignOnIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String PROXY = "127.0.0.2";
  private static final String ELSEWHERE = "127.0.0.1";
  private static final String HOST = "Host: hookline.example.org";
  private static final String USER = "X-Forwarded-User: grace";
  private static final String MEMBER = "X-Forwarded-Groups: staff, leads";
  private static final String PASSWORD = "a-password-for-prometheus";

  /** Starts every login and name in the data. No simulated title or branch contains it. */
  private static final String PERSONAL = "pii-mark-";

  private static final String ISSUE =
      """
      {"action":"opened","repository":{"id":7,"full_name":"acme/tools"},"sender":{"login":"ada","id":5},
       "issue":{"id":11,"number":1,"title":"Bug","labels":[{"name":"outage"}],"state":"open","created_at":"2020-05-15T15:20:33Z",
         "updated_at":"2020-05-15T15:20:33Z","user":{"login":"ada","id":5}}}
      """;
  private static final String ALERTS =
      """
      {"destinations": [], "rules": [{"rule": "r", "state": "broken", "detail": "pii-mark-1"}],
       "messages": [{"state": "failed", "subject": "pii-mark-2", "text": "pii-mark-3",
                     "history": [{"result": "rejected", "detail": "pii-mark-4"}]}]}
      """;

  @AutoClose
  private final StubServer worker =
      new StubServer()
          .stub("/alerts", ALERTS)
          .stub("/readyz", "task facts is failing: pii-mark-5")
          .failNext("/readyz", Integer.MAX_VALUE);

  private static MigratedDatabase database;

  private ConsoleServer console;
  private int port;

  SignOnIT() throws IOException {}

  @BeforeAll
  static void insertEvents() {
    Instant now = Instant.now();
    Stream<Webhook> webhooks =
        Stream.concat(
            new OrganisationHistory(1, now).span(Duration.ofDays(7)).size(4, 1).webhooks(),
            Stream.of(new Webhook("github", "issues", "e1", now, ISSUE.getBytes(UTF_8))));
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    new SimulatedDatabase(database.writer())
        .add("acme", webhooks.map(SignOnIT::marked))
        .applyCatalog("acme", SimulatedDatabase.CATALOG)
        .computeFacts();
    database
        .writer()
        .execute(
            Sql.of(
                """
        INSERT INTO rejected_events (org, source, event_id, reason, detail, received_at)
        SELECT 'acme', 'github', 'e1', 'malformed_body', 'unknown token pii-mark-6', now() - 60
        """));
  }

  private static Webhook marked(Webhook hook) {
    String body =
        new String(hook.body(), UTF_8)
            .replaceAll("\"(login|username|displayName|email)\": ?\"", "$0" + PERSONAL);
    return new Webhook(
        hook.source(), hook.eventType(), hook.deliveryId(), hook.at(), body.getBytes(UTF_8));
  }

  @AfterEach
  void stop() {
    if (console != null) {
      console.close();
    }
  }

  @Test
  void onlyTheGroupSeesPeopleAlsoWhileItsAnswersAreCached() throws IOException {
    start(Map.of("password", PASSWORD));
    Set<String> withPeople = new TreeSet<>();
    for (String request : requests()) {
      String ofMember = RawHttp.getFrom(PROXY, port, request, HOST, USER, MEMBER);
      assertThat(ofMember).as(request).startsWith("200");
      if (ofMember.contains(PERSONAL)) {
        withPeople.add(request.replaceFirst("\\?.*", ""));
      }
      String bearer = "Authorization: Bearer " + PASSWORD;
      List<String> ofOthers =
          List.of(
              RawHttp.getFrom(PROXY, port, request, HOST, USER),
              RawHttp.getFrom(PROXY, port, request, HOST, USER, "X-Forwarded-Groups: ex-leads,"),
              RawHttp.getFrom(PROXY, port, request, HOST, MEMBER, bearer),
              RawHttp.getFrom(ELSEWHERE, port, request, HOST, USER, MEMBER, bearer));
      for (String response : ofOthers) {
        assertThat(response)
            .as(request)
            .startsWith(request.startsWith("/api/payload") ? "403" : "200")
            .doesNotContain(PERSONAL);
      }
    }
    assertThat(withPeople)
        .contains(
            "/api/alerts",
            "/api/change",
            "/api/event",
            "/api/events",
            "/api/panel",
            "/api/payload",
            "/api/pipeline");
  }

  @Test
  void setupQuotesNoPersonOfTheCatalog() throws IOException {
    start(Map.of());
    String response =
        RawHttp.getFrom(PROXY, port, "/api/assumptions?org=acme&from=2020-01-01", HOST, USER);

    assertThat(response).contains("labels: [outage]").doesNotContain(PERSONAL, "barbara");
  }

  @Test
  void forgedHeadersOpenNothing() throws IOException {
    start(Map.of("listen", "0.0.0.0:0"));
    String[] forged = {
      HOST,
      USER,
      MEMBER,
      "X-Forwarded-For: " + PROXY,
      "X-Real-IP: " + PROXY,
      "Forwarded: for=" + PROXY
    };
    for (String request : requests()) {
      assertThat(
              List.of(
                  RawHttp.getFrom(ELSEWHERE, port, request, forged),
                  RawHttp.getFrom(PROXY, port, request, HOST, MEMBER),
                  RawHttp.getFrom(
                      PROXY, port, request, HOST, USER, MEMBER, "X-Forwarded-Groups: a")))
          .as(request)
          .allMatch(response -> response.startsWith(request.startsWith("/readyz") ? "200" : "403"));
    }
  }

  @Test
  void peopleCannotBeVisibleToEveryone() {
    assertThatThrownBy(() -> start(Map.of("people", "visible")))
        .hasMessageContaining("signOn.peopleGroup");
  }

  /** A new route is asked too, and fails the test if it needs another parameter. */
  private List<String> requests() {
    Map<String, Set<String>> names =
        Map.of("/api/panel", Panels.all().keySet(), "/api/explain", Panels.explanations().keySet());
    List<String> requests = new ArrayList<>(List.of("/", "/app.js"));
    for (String path : console.paths()) {
      if (path.equals("/sign-in")) {
        continue; // a redirect without a body
      }
      if (path.startsWith("/api/v1/")) {
        requests.add(path + (path.endsWith("where") ? "?org=acme&q=a" : "?org=acme"));
        continue;
      }
      for (String name : names.getOrDefault(path, Set.of(""))) {
        requests.add(
            path
                + "?org=acme&q=a&entity=issue:11&source=github&event=e1&name="
                + name
                + idFor(path));
      }
    }
    return requests;
  }

  /** Returns the parameter for an object of the page of a change, a deployment or the like. */
  private static String idFor(String path) {
    String kind = path.replace("/api/", "");
    if (!PanelApi.TRACE_PAGES.containsKey(kind)) {
      return "";
    }
    if (kind.equals("event")) {
      return "&id=github:e1";
    }
    String order = kind.equals("issue") ? "id" : "entity_id";
    String query =
        "SELECT encodeURLComponent(argMax(%s_key, %s)) FROM v_%1$ss".formatted(kind, order);
    return "&id=" + database.analyst().text(query, "TSVRaw").strip();
  }

  private void start(Map<String, String> changes) {
    Map<String, Object> values = new HashMap<>();
    values.put("listen", "127.0.0.1:0");
    values.put("allowedHosts", List.of("hookline.example.org"));
    values.put("signOn", Map.of("proxies", List.of(PROXY + "/31"), "peopleGroup", "leads"));
    values.put("admin", "http://127.0.0.1:1");
    values.put("flink", "http://127.0.0.1:1");
    values.put("worker", worker.base().toString());
    values.put(
        "clickhouse",
        Map.of(
            "url",
            SERVERS.clickHouse().httpUrl(),
            "database",
            database.name(),
            "analystPassword",
            SERVERS.clickHouse().analystPassword(),
            "queryTimeout",
            "1min"));
    values.putAll(changes);
    console = new ConsoleServer(Settings.of(ConsoleConfig.class, values));
    port = console.start();
  }
}
