package dev.hookline.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The latest events, and the page of an event. Runs within {@link WebPageIT}. */
abstract class EventChecks {
  private static final String ID = "\"><img/src=x/onerror=alert(1)>&id=a:b#%00'\\";
  private static final String TYPE = "<img/src=x/onerror=alert(2)>";

  private final ConsoleBrowser console;
  private final Browser browser;

  EventChecks(ConsoleBrowser console) {
    this.console = console;
    this.browser = console.browser();
  }

  /** Adds a hostile event without a time, its conflict, and an event whose payload has expired. */
  static void insertEvents(ClickHouseClient writer) {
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

  @Test
  void aHostileEventIsTextInTheListInTheSearchAndOnItsPage() throws IOException {
    console.open("page=pipeline&org=acme");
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
