package dev.hookline.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.testsupport.browser.Browser;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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
    assertThat(browser.texts("#trace-properties dd")).anyMatch(text -> text.matches("20.* UTC"));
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
  void theSearchFindsARefusalAlsoBeforeTheFirstEvent() {
    console.open("org=acme&page=search&q=refused-1");
    browser.awaitText("#page", "Refused deliveries");
    assertShownAsText("#page", HTML, "401 The signature matches no secret", "anyone may have");
    assertThat(browser.texts("#page").get(0)).doesNotContain("Nothing matches");

    console.open("org=waiting&page=search&q=refused-1");
    browser.awaitText("#page", "at an unknown URL");
    assertThat(browser.texts(".items .tag")).containsExactly("Refused");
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
    assertThat(
            browser.strings(
                "[...document.querySelectorAll('a:not(.sql)')].map(link => link.search)"))
        .allMatch(link -> link.matches("\\?page=(pipeline|event)&.*"));
    assertThat(browser.texts("body").get(0)).doesNotContainIgnoringCase("metric");
    assertThat(browser.texts("[name=q][placeholder*='delivery id']")).hasSize(1);
    aHostileEventIsTextInTheListInTheSearchAndOnItsPage();
  }

  @Test
  void pipelineShowsAlertsWithoutData() throws IOException {
    console.open("page=pipeline&org=nobody");
    browser.awaitText("#alerts", HTML);
    assertThat(browser.texts("img[src=x]")).isEmpty();
    assertThat(browser.texts("#alerts").get(0)).contains("Created (UTC)", "14:05:01 UTC");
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

  @Test
  void theQueryOfACardGivesWhatTheCardShows(@TempDir Path tables) throws IOException {
    // Each of 40 days has an event in each of two currencies. They are about 7 orders.
    run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload, received_at, event_time, payload_time)
        SELECT 'shop', 'custom-shop', 'order', toString(number),
            format('{{"id": {}, "currency": "{}"}}', number % 7, if(number % 2, 'eur', 'usd')), now() - 600,
            toDateTime('2026-03-10 12:00:00', 'UTC') + intDiv(number, 2) * 86400 AS at, at FROM numbers(80)""");
    Files.writeString(
        tables.resolve("orders.yaml"),
        "{source: custom-shop, key: [id], columns: {id: {path: id, type: Int64}, currency: {path: currency, type: String}}}");
    Files.writeString(
        tables.resolve("sales.yaml"),
        "{from: orders, window: 1d, timeZone: Europe/Berlin, groupBy: currency, columns: {sold: count()}}");
    new UserTableMigrator(database.writer(), line -> assertThat(line).doesNotStartWith("error"))
        .apply(tables, "");

    console.open("org=shop");
    browser.awaitText("#table-summaries", "in the 30 days up to 2026-04-18");
    List<String> queries = browser.texts("#table-summaries pre");
    assertThat(browser.texts("#table-summaries .card").get(0))
        .contains("80 rows of shop", "orders_current has only the latest state of each id");
    assertThat(queries).hasSize(3);
    assertThat(query(queries.get(0).replace("*", "count()"))).isEqualTo("80");
    assertThat(query(queries.get(1).replace("*", "count()"))).isEqualTo("7");
    assertThat(
            query(
                "SELECT count(), toDate(min(window_start)), toDate(max(window_start)) FROM (%s)"
                    .formatted(queries.get(2))))
        .isEqualTo("60\t2026-03-20\t2026-04-18");
    assertThat(browser.texts("#table-summaries .card:last-child .columns td:first-child"))
        .containsExactly("org", "window_start", "currency", "sold");
    console.assertAccessible();
    theHeaderListsWhatTheAnalystCanRead();
  }

  private void theHeaderListsWhatTheAnalystCanRead() {
    String sql =
        browser.evaluate("atob(document.querySelector('header .sql').hash.slice(1))").asText();
    assertThat(query(sql).lines())
        .contains("v_events", "migrated_own.orders", "migrated_own.sales")
        .allSatisfy(name -> query("SELECT * FROM " + name + " LIMIT 1"));
  }

  private static String query(String sql) {
    return database.analyst().text(sql, "TSV").strip();
  }

  @Test
  void aTypedDateIsOneStepInTheHistoryAndHalfOfOneIsNoError() {
    String earlier = "10 Mar 2026 to 20 Mar 2026";
    console.open("org=acme&from=2026-03-10&to=2026-03-21");
    browser.awaitTrue("document.forms.filters.to.value === '2026-03-20'");
    int step = browser.evaluate("navigation.currentEntry.index").asInt();

    browser.evaluate("document.forms.filters.to.focus()");
    browser.type("032"); // the 2nd, which is before the first day
    assertThat(browser.evaluate("location.search").asText()).contains("to=2026-03-21");
    assertThat(browser.texts("#days-problem")).containsExactly("");
    browser.type("52026");
    browser.evaluate("document.forms.filters.from.focus()");
    browser.type("02142026");
    browser.awaitText("#scope", "14 Feb 2026 to 25 Mar 2026");
    assertThat(browser.evaluate("navigation.currentEntry.index").asInt()).isEqualTo(step + 1);
    browser.evaluate("history.back()");
    browser.awaitText("#scope", earlier);
    browser.awaitTrue("document.forms.filters.from.value === '2026-03-10'");

    browser.evaluate("document.forms.filters.from.focus()");
    browser.type("04", Keys.ENTER);
    browser.awaitText("#days-problem", "The first day is after the last day");
    assertThat(browser.texts("#scope").get(0)).contains(earlier);
  }

  @Test
  void aDayThatDoesNotExistLeavesTheRange() {
    console.open("org=acme&from=2026-10-01&to=2026-10-21");
    browser.awaitTrue("document.forms.filters.to.value === '2026-10-20'");
    String before = browser.evaluate("location.search").asText();

    browser.evaluate("document.forms.filters.to.focus()");
    browser.type("11312026", Keys.ENTER); // passes the 20th and the 3rd of November

    assertThat(browser.evaluate("location.search").asText()).isEqualTo(before);
    assertThat(browser.texts("#days-problem").get(0)).contains("The last day does not exist");
    browser.awaitText("#scope", "1 Oct 2026 to 20 Oct 2026");
  }

  @Test
  void theLinkOfAnEventHasTheRangeThatWasChosenLast() {
    console.open("org=acme");
    browser.awaitText("#latest-events", "evt_old");
    browser.awaitTrue("document.forms.filters.range.length > 0");

    select("range", "Last 30 days");

    browser.awaitTrue("document.querySelector('#latest-events a').search.includes('from=30d')");
  }

  @Test
  void aRefreshKeepsASelectedUrl() {
    console.open("org=acme");
    browser.awaitText("#sources", "custom-pay");
    browser.evaluate(
        """
        window.old = document.querySelector('#sources code');
        old.closest('.scroll').focus();
        getSelection().selectAllChildren(old);
        old.closest('tr').lastChild.append('outdated')""");

    browser.awaitTrue("!old.isConnected");

    assertThat(browser.evaluate("String(getSelection())").asText())
        .endsWith("/webhooks/custom-pay/acme");
  }

  @Test
  void aColumnOfTimesNamesItsZoneOnceAndAFileHasUtc() throws IOException {
    console.open("org=acme&tz=Asia/Tokyo");
    browser.awaitText("#sources", "custom-pay");

    assertThat(console.download("#sources .csv", "hookline-sources.csv"))
        .contains("\"Newest (UTC)\"");
    assertThat(browser.texts("#panel-event-types th")).contains("Newest hour (Asia/Tokyo)");
    assertThat(console.download("#panel-event-types .csv", "hookline-event-types.csv"))
        .contains("\"Newest hour (UTC)\"");
  }

  @Test
  void noFilterResetsAnotherAndTheLatestEventsNameTheirTimeZone() {
    console.open("org=acme&tz=Asia/Tokyo&period=week&source=custom-pay&type=charge");
    browser.awaitText("#latest-events", "evt_old");
    browser.awaitTrue("document.forms.filters.range.length > 0");
    assertThat(browser.texts("#latest-events th").get(0)).isEqualTo("Received (Asia/Tokyo)");

    assertThat(select("range", "Last 30 days"))
        .contains("from=30d", "period=week", "source=custom-pay", "type=charge");
    assertThat(select("period", "day")).contains("source=custom-pay", "type=charge");
    assertThat(select("source", "")).contains("type=charge");
    browser.awaitTrue("document.querySelector('[name=source] [value=github]')");
    assertThat(select("source", "github")).as("has no such type").doesNotContain("type=");
  }

  /** Chooses an option, and returns the query string that results. */
  private String select(String name, String value) {
    return browser
        .evaluate(
            """
            { const box = document.querySelector('select[name=%s]');
              box.value = '%s';
              box.dispatchEvent(new Event('change', { bubbles: true }));
              location.search }"""
                .formatted(name, value))
        .asText();
  }

  @Test
  void aSourceHasItsWholeUrlAndARefusedIdItsCause() {
    String refusal =
        """
        {"org": "acme", "source": "custom-pay", "status": 400, "reason": "%s", "count": 1, "last": "2026-03-02T14:05:00Z"}""";
    try {
      console.setRefusals(
          Stream.of("invalid-id", "element-id", "ambiguous", "wrong-source")
              .map(reason -> refusal.formatted(reason))
              .toArray(String[]::new));
      console.open("org=acme");
      browser.awaitText("#sources", "custom-pay");
      browser.awaitText("#refusals", "acme/custom-pay");

      assertThat(browser.texts("#sources code"))
          .contains(
              "https://hooks.example.com/webhooks/custom-pay/acme", "hookline connect SOURCE acme");
      assertThat(browser.texts("#refusals td:nth-child(2)"))
          .containsExactly(
              "400 Invalid event id or type",
              "400 No usable id in a batch",
              "400 The signed text is ambiguous",
              "400 The URL of another source");
      assertThat(browser.texts("#refusals tbody tr").get(0)).contains("without spaces");
    } finally {
      console.setRefusals();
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
