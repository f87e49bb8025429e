package dev.hookline.metrics.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests the page of an organisation whose only source is Stripe, as part of {@link WebPageIT}. */
abstract class OwnWebhookChecks {
  private static final String TABS = "nav a:not([hidden])";

  private final MetricsBrowser console;
  private final Browser browser;

  OwnWebhookChecks(MetricsBrowser console) {
    this.console = console;
    this.browser = console.browser();
  }

  static void insertEvent(ClickHouseClient writer) {
    writer.execute(
        Sql.of(
            """
            INSERT INTO normalized_events (org, source, event_type, event_id, received_at, event_time)
            SELECT 'paying', 'custom-stripe', 'invoice.paid', 'evt_1', now(), now()"""));
  }

  @Test
  void thePageStartsWithTheEventsAndHidesTheDeliveryMetrics() throws IOException {
    console.open("org=paying");
    assertThat(browser.texts(TABS)).containsExactly("Pipeline", "Setup");
    browser.awaitText("#latest-events", "evt_1");
    browser.awaitText("#table-summaries", "None yet");
    browser.awaitText("#sources", "/webhooks/custom-stripe/paying");
    assertThat(browser.texts("#page h2"))
        .startsWith("Sources", "Stored events", "Event types", "Latest events");
    console.assertAccessible();

    browser.click("nav [data-page=setup]");
    browser.awaitText("#setup-custom-stripe", "1 received");
    browser.awaitText("#sources", "/webhooks/custom-stripe/paying");
    assertThat(browser.texts("#page").get(0)).doesNotContain("catalog", "import", "connect stripe");

    browser.evaluate("import('./url.js').then(url => url.navigate('?org=calm'))");
    browser.awaitText("#panel-dora", "Lead time");
    assertThat(browser.texts(TABS)).hasSize(7);
    // A laptop's header cuts off the rest of the hint.
    assertThat(browser.strings("[document.querySelector('[name=q]').placeholder.slice(0, 28)]"))
        .singleElement()
        .asString()
        .contains("delivery id");
  }

  @Test
  void theSearchFindsAnEventByItsId() {
    console.open("org=paying&page=search&q=evt_1");
    browser.awaitText("#page", "Deliveries");
    browser.click(".items a");
    browser.awaitText("#trace-properties", "evt_1");
  }

  @Test
  void theSearchFindsAnEventAsSendPrintsItOrInCapitals() {
    String query = "SELECT min(event_id) FROM v_events WHERE org = 'traced' AND source = 'api'";
    String uuid = console.analyst().text(query, "TSV").strip();
    for (String text : List.of("traced:api:" + uuid, uuid.toUpperCase(Locale.ROOT))) {
      console.open("org=traced&page=search&q=" + text);
      assertThat(browser.texts(".items a[href*='page=event']")).as(text).hasSize(1);
    }
  }

  @Test
  void aConnectedSenderWithoutEventsIsNotSuggestedAgain() {
    console.open("org=waiting");
    browser.awaitText("#alerts", "review-waiting");

    assertThat(browser.texts(TABS)).containsExactly("Pipeline", "Setup");
    assertThat(browser.texts("#setup-steps pre"))
        .containsExactly(
            "hookline send --source custom-stripe --org waiting --body event.json",
            "hookline connect SENDER waiting");
  }
}
