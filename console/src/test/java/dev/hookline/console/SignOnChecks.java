package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.RawHttp;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests sign-on by requesting every route and every panel of the console as each kind of user. */
public abstract class SignOnChecks {
  @RegisterExtension
  protected static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  protected static final String PROXY = "127.0.0.2";
  private static final String ELSEWHERE = "127.0.0.1";
  protected static final String HOST = "Host: hookline.example.org";
  protected static final String USER = "X-Forwarded-User: grace";
  private static final String MEMBER = "X-Forwarded-Groups: staff, leads";
  private static final String PASSWORD = "a-password-for-prometheus";

  /**
   * The prefix of every login and name in the test data, by which leaks are detected. No simulated
   * title or branch contains it.
   */
  protected static final String PERSONAL = "pii-mark-";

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
          .stub("/readyz", "task audit is failing: pii-mark-5")
          .failNext("/readyz", Integer.MAX_VALUE);

  private ConsoleServer console;
  protected int port;

  protected SignOnChecks() throws IOException {}

  /** Returns the database, which must contain the GitHub event e1 of acme, with a person in it. */
  protected abstract MigratedDatabase database();

  /**
   * Returns the query strings with which to request a route. Each is appended to {@code ?org=acme}.
   */
  protected abstract List<String> queries(String path);

  /** Returns the application's routes that show personal data, in addition to the console's own. */
  protected abstract List<String> furtherRoutesWithPeople();

  /** Adds a reject of the event e1 that quotes a person. */
  protected static void insertReject(MigratedDatabase database) {
    database
        .writer()
        .execute(
            Sql.of(
                """
        INSERT INTO rejected_events (org, source, event_id, reason, detail, received_at)
        SELECT 'acme', 'github', 'e1', 'malformed_body', 'unknown token pii-mark-6', now() - 60
        """));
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
        .contains("/api/alerts", "/api/event", "/api/panel", "/api/payload", "/api/pipeline")
        .containsAll(furtherRoutesWithPeople());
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

  /**
   * Returns the URLs to request for all of the console's routes. A new route is included
   * automatically, and fails the test if it needs an additional parameter.
   */
  private List<String> requests() {
    List<String> requests = new ArrayList<>(List.of("/app.js"));
    for (String path : console.paths()) {
      // /sign-in is a redirect without a body.
      if (!path.equals("/sign-in")) {
        queries(path).forEach(query -> requests.add(path + "?org=acme" + query));
      }
    }
    return requests;
  }

  protected void start(Map<String, String> changes) {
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
            database().name(),
            "analystPassword",
            SERVERS.clickHouse().analystPassword(),
            "queryTimeout",
            "1min"));
    values.putAll(changes);
    console = new ConsoleServer(Settings.of(ConsoleConfig.class, values));
    port = console.start();
  }
}
