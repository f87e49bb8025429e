package dev.hookline.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.browser.Browser;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Tests the Pipeline page, the search and the event page of a console without an application, in a
 * real Chromium.
 */
class PipelinePageIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String ID = "\"><img/src=x/onerror=alert(1)>&id=a:b#%00'\\";
  private static final String TYPE = "<img/src=x/onerror=alert(2)>";

  private static MigratedDatabase database;
  @TempDir private static Path directory;
  @AutoClose private static ConsoleBrowser console;
  private static Browser browser;

  @BeforeAll
  static void start() throws IOException {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    console = new ConsoleBrowser(database, directory);
    browser = console.browser();
    insertEvents(database.writer());
    // The events are marked as late, because the hourly view counts late events directly from this
    // table.
    run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, received_at, event_time, late)
        SELECT 'acme', 'github', 'push', toString(number), now() - number * 36000 AS at, at, 1 FROM numbers(150)""");
  }

  @AfterEach
  void noScriptFailed() {
    assertThat(browser.takeErrors()).isEmpty();
  }

  private static void run(String sql) {
    database.writer().text(sql, "TSV");
  }

  /**
   * Inserts an event with hostile content and no time, a conflict for it, and an event whose
   * payload has expired.
   */
  private static void insertEvents(ClickHouseClient writer) {
    String payload =
        "{\"note\":\"%s%c\",\"amount\":12345678901234567890,\"rest\":\"%s\"}"
            .formatted(HTML, 0x202E, "W".repeat(30_000));
    String events =
        """
        INSERT INTO normalized_events (org, source, event_type, action, event_id, payload, payload_size,
            payload_expired, received_at, event_time, event_time_source)
        SELECT 'acme', 'custom-pay', if(number = 0, {type:String}, 'charge'), {html:String},
            if(number = 0, {id:String}, 'evt_old'),
            if(number = 0, {payload:String}, NULL), 30100, number, now() + 86400 - number, now(), 'received'
        FROM numbers(2)""";
    String conflict =
        """
        INSERT INTO rejected_events (org, source, event_type, event_id, reason, detail, received_at)
        SELECT 'acme', 'custom-pay', {type:String}, {id:String}, 'identity_conflict', {html:String}, now()""";
    for (Sql insert : List.of(Sql.of(events).bind("payload", payload), Sql.of(conflict))) {
      writer.execute(insert.bind("id", ID).bind("type", TYPE).bind("html", HTML));
    }
  }

  private void aHostileEventIsTextInTheListInTheSearchAndOnItsPage() throws IOException {
    browser.awaitTrue("document.querySelectorAll('#latest-events tbody tr').length === 100");
    choose("source", "custom-pay", 2);
    choose("type", TYPE, 1);
    assertShownAsText("#latest-events", ID, TYPE, HTML);

    browser.click("#latest-events tbody a");
    browser.awaitText("#event-payload", "Only the beginning is shown");
    assertShownAsText("#page", ID, TYPE, "The event has no time", "Conflict");
    assertShownAsText("#event-payload", HTML, "12345678901234567890");
    assertThat(browser.texts("#event-payload pre").get(0)).hasSizeLessThan(21_000);
    console.assertAccessible();

    browser.type("/", ID, Keys.ENTER);
    browser.awaitText("#page", "Deliveries");
    assertThat(browser.texts(".items .tag")).containsExactly("Stored", "Conflict");
    assertShownAsText("#page", TYPE);
    browser.click(".items a");
    browser.awaitText("#trace-properties", ID);
  }

  @Test
  void aPayloadThatIsNotShownSaysWhy() {
    String page = "org=acme&page=event&id=custom-pay:";
    console.open(page + URLEncoder.encode(ID, StandardCharsets.UTF_8), PeopleVisibility.HIDDEN);
    assertThat(browser.texts("#event-payload p").get(0)).contains("is hidden");

    console.open(page + "evt_old");
    assertThat(browser.texts("#event-payload p").get(0)).contains("has expired");
  }

  @Test
  void theConsoleOpensOnThePipelinePageAndOffersOnlyWhatItHas() throws IOException {
    console.open("org=acme");
    browser.awaitText("#panel-event-types", "github");
    browser.awaitText("#table-summaries", "None yet");
    browser.awaitText("[data-component=clickhouse]", "Up");
    browser.awaitTrue("document.querySelector('#panel-events svg')");

    assertThat(browser.texts("nav a")).containsExactly("Pipeline");
    assertThat(browser.texts(".not-loaded, #problem:not(:empty)")).isEmpty();
    assertThat(browser.strings("[...document.forms.filters.elements].map(field => field.name)"))
        .containsExactly("org", "range", "from", "to", "more", "period", "tz");
    assertThat(browser.strings("[...document.links].map(link => link.search)"))
        .allMatch(link -> link.matches("\\?page=(pipeline|event)&.*"));
    assertThat(browser.texts("body").get(0)).doesNotContainIgnoringCase("metric");
    aHostileEventIsTextInTheListInTheSearchAndOnItsPage();
  }

  @Test
  void pipelineShowsAlertsWithoutData() throws IOException {
    console.open("page=pipeline&org=nobody");
    browser.awaitText("#alerts", HTML);
    assertThat(browser.texts("img[src=x]")).isEmpty();
    assertThat(console.download("#alerts .csv", "hookline-last-alerts.csv"))
        .contains("\"Created (UTC)\"", "\r\n\"'=" + HTML + "\",\"failed\",\"chat\"");
  }

  private void theTextsOfAlertsAreHiddenWithPeople() {
    browser.awaitText("#alerts", "The text is hidden");
    assertThat(browser.texts("#alerts").get(0)).doesNotContain(HTML);
  }

  @Test
  void refusalsSayWhatToDoAndOnlyASourceThatWorkedAndGetsOnly401IsAWarning() throws IOException {
    String event =
        "INSERT INTO normalized_events (org, source, event_id, received_at) SELECT 'large', '%s', '%d', now() - %2$d";
    String refusal =
        """
        {"org": "large", "source": "%s", "status": 401, "reason": "signature-mismatch", "count": 7,
         "last": "2026-03-02T14:05:00Z", "consecutive_401s": %d}""";
    try {
      List.of("broken", "twice", "works").forEach(source -> run(event.formatted(source, 7200)));
      run(event.formatted("works", 60));
      console.setRefusals(
          refusal.formatted("broken", 3),
          refusal.formatted("twice", 2),
          refusal.formatted("works", 3),
          refusal.formatted("new", 3));

      // A new user's organisation has no events yet.
      console.open("page=pipeline&org=a-new", PeopleVisibility.HIDDEN);

      browser.awaitText("#page", "No event of");
      browser.awaitText("#refusals", "large/new");
      assertThat(browser.texts("#refusals tbody tr").get(3))
          .contains("401 The signature does not match", "2026-03-02 14:05:00", "--secret");
      assertThat(browser.texts("#data-warnings").get(0))
          .contains("large/broken gets only 401")
          .containsOnlyOnce("gets only 401");
      theTextsOfAlertsAreHiddenWithPeople();
      console.assertAccessibleInBothThemes();

      // Only the Pipeline page is about all organisations.
      console.open("page=search&org=acme", PeopleVisibility.HIDDEN);
      browser.awaitTrue("document.querySelector('#completeness[data-level]')");
      assertThat(browser.texts("#data-warnings").get(0)).doesNotContain("gets only 401");
    } finally {
      console.setRefusals();
      run("DELETE FROM normalized_events WHERE org = 'large'");
      run("DELETE FROM events_by_hour WHERE org = 'large'");
    }
  }

  private void choose(String name, String value, int rows) {
    browser.evaluate(
        """
        { const box = document.querySelector('#latest-events [name=%s]');
          box.value = '%s';
          box.dispatchEvent(new Event('change')); }"""
            .formatted(name, value));
    browser.awaitTrue(
        "location.search.includes('&%s=') && document.querySelectorAll('#latest-events tbody tr').length === %d"
            .formatted(name, rows));
  }

  private void assertShownAsText(String selector, String... texts) {
    assertThat(browser.texts(selector).get(0))
        .contains(texts)
        .doesNotContain(Character.toString(0x202E));
    assertThat(browser.texts("main img")).isEmpty();
    console.assertFits();
  }
}
