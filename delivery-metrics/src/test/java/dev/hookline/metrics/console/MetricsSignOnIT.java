package dev.hookline.metrics.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.console.SignOnChecks;
import dev.hookline.factstore.FactStore;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.testsupport.junit.RawHttp;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the sign-on with every route, panel and explanation of the delivery metrics. */
class MetricsSignOnIT extends SignOnChecks {
  private static final String ISSUE =
      """
      {"action":"opened","repository":{"id":7,"full_name":"acme/tools"},"sender":{"login":"ada","id":5},
       "issue":{"id":11,"number":1,"title":"Bug","labels":[{"name":"outage"}],"state":"open","created_at":"2020-05-15T15:20:33Z",
         "updated_at":"2020-05-15T15:20:33Z","user":{"login":"ada","id":5}}}
      """;

  private static MigratedDatabase database;

  MetricsSignOnIT() throws IOException {}

  @BeforeAll
  static void insertEvents() {
    Instant now = Instant.now();
    Stream<Webhook> webhooks =
        Stream.concat(
            new OrganisationHistory(1, now).span(Duration.ofDays(7)).size(4, 1).webhooks(),
            Stream.of(new Webhook("github", "issues", "e1", now, ISSUE.getBytes(UTF_8))));
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    database.events().addAll("acme", webhooks.map(MetricsSignOnIT::marked)).flush();
    CatalogRows.insert(database.writer(), "acme", CatalogRows.SIMULATED);
    FactStore.updateAll(database.writer());
    insertReject(database);
  }

  private static Webhook marked(Webhook hook) {
    String body =
        new String(hook.body(), UTF_8)
            .replaceAll("\"(login|username|displayName|email)\": ?\"", "$0" + PERSONAL);
    return new Webhook(
        hook.source(), hook.eventType(), hook.deliveryId(), hook.at(), body.getBytes(UTF_8));
  }

  @Test
  void setupQuotesNoPersonOfTheCatalog() throws IOException {
    start(Map.of());
    String response =
        RawHttp.getFrom(PROXY, port, "/api/assumptions?org=acme&from=2020-01-01", HOST, USER);

    assertThat(response).contains("labels: [outage]").doesNotContain(PERSONAL, "barbara");
  }

  @Override
  protected MigratedDatabase database() {
    return database;
  }

  @Override
  protected List<String> furtherRoutesWithPeople() {
    return List.of("/api/change", "/api/events");
  }

  @Override
  protected List<String> queries(String path) {
    if (path.startsWith("/api/v1/")) {
      return List.of(path.endsWith("where") ? "&q=a" : "");
    }
    Map<String, Set<String>> names =
        Map.of("/api/panel", Panels.all().keySet(), "/api/explain", Panels.explanations().keySet());
    String common = "&q=a&entity=issue:11&source=github&event=e1" + idFor(path);
    return names.getOrDefault(path, Set.of("")).stream()
        .map(name -> common + "&name=" + name)
        .toList();
  }

  /**
   * Returns the id parameter that a trace page, such as that of a change, needs; empty for other
   * paths.
   */
  private static String idFor(String path) {
    String kind = path.replace("/api/", "");
    if (!MetricsPages.TRACE_PAGES.containsKey(kind)) {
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
}
