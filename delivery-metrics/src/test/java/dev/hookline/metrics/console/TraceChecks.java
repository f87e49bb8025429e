package dev.hookline.metrics.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hookline.console.ConsoleBrowser;
import dev.hookline.reports.testing.TraceHistory;
import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/**
 * The search and the pages of a change, a deployment and an incident. Runs within {@link
 * WebPageIT}.
 */
abstract class TraceChecks {
  private static final String ORG = "org=" + TraceHistory.ORG;

  private final MetricsBrowser console;
  private final Browser browser;

  TraceChecks(MetricsBrowser console) {
    this.console = console;
    this.browser = console.browser();
  }

  @AfterEach
  void assertNoUuid() {
    // The corrections card is exempt, because its catalog lines need the id.
    assertThat(String.join("", browser.texts("main :is(h1, .card):not(#trace-corrections)")))
        .doesNotContainPattern("[0-9a-f]{8}-[0-9a-f]{4}-");
  }

  @Test
  void aChangeDrawsItsWaitsToScaleAndLeadsOn() throws IOException {
    console.open(change(1));

    assertThat(browser.texts(".answer").get(0)).startsWith("Live in cart and web");
    assertThat(browser.texts("#trace-steps td")).contains("Approved by secret-reviewer");
    assertThat(browser.texts("#trace-properties dd")).contains("Counted");
    double day = box(".longest .bar", "width") / 6;
    assertThat(day).as("a ticket of a year leaves room for the change").isGreaterThan(60);
    assertThat(browser.texts(".timeline li:has(.cut-left) strong")).containsExactly("365 d 23 h");
    assertThat(box("[data-kind=failure] .bar", "width")).isCloseTo(day * 3 / 24, within(1.0));
    // It was ready on Wednesday at 10:30, which is 2 d 13.5 h before Saturday.
    assertThat(box(".axis .weekend", "width")).isCloseTo(2 * day, within(1.0));
    assertThat(weekendAfterReady()).isCloseTo(day * 61.5 / 24, within(1.0));
    console.assertAccessibleInBothThemes();
    assertNoUuid();
    linksLeadToItsDeploymentItsIncidentAndItsEvents();
  }

  @Test
  void aWaitThatHasNotEndedReachesTheEndOfTheAxis() {
    console.open(change(4) + "&tz=Asia/Tokyo");
    assertThat(browser.texts(".answer").get(0)).contains("22:00");
    assertThat(box(".running.bar[style]", "right")).isCloseTo(box(".axis", "right"), within(1.0));
  }

  private void linksLeadToItsDeploymentItsIncidentAndItsEvents() {
    follow(".timeline li:nth-last-child(2) a", "Deployment of web");
    assertNoUuid();
    assertThat(browser.texts("#trace-corrections pre").get(0)).contains("web, failed: false");
    follow(".items a[href*='page=incident']", "Incident");
    assertNoUuid();
    follow(".items a[href*='page=change']", "acme/shop#1");
    assertThat(browser.texts("#trace-summary a[href='https://github.com/acme/shop/pull/1']"))
        .hasSize(1);
    browser.click("#trace-summary a[href*=entity]");
    browser.awaitText("dialog[open] table", "ready_for_review");
    browser.click("dialog button");
    browser.awaitTrue("!location.search.includes('entity') && location.search.includes('id=')");
    follow("#trace-properties a[href*='page=issue']", "SHOP-1");
  }

  @Test
  void theSearchShowsATicketWithTheStateOfItsChanges() throws IOException {
    console.open(ORG + "&page=search");
    browser.type("/", "shop-1", Keys.ENTER);

    browser.awaitText(".ticket", "1 of its 2 changes is fully live, and 1 partly.");
    assertThat(browser.texts(".ticket li .tag")).containsExactly("Partly live", "Live");
    assertThat(browser.texts(".ticket .wait").get(1))
        .isEqualTo("6 d longest wait, for the first review (96 working h)");
    console.assertAccessible();
    follow(".ticket h2 a", "SHOP-1");
    console.assertAccessibleInBothThemes();
    follow(".items li:first-child a", "acme/shop#1");

    search("SHOP-2");
    browser.awaitText(".ticket", "Its change was reverted.");
    assertThat(browser.texts(".ticket li .tag")).containsExactly("Live", "Reverted");

    search("zzzzzz");
    browser.awaitText("#page", "matches");
    assertThat(browser.texts("#page > .empty")).hasSize(1);
  }

  @Test
  void theSearchSaysOfAnEpicWhatItsPageSays() {
    console.open(ORG + "&page=issue&id=PLAN-1");
    String answer = browser.texts(".answer").get(0);

    console.open(ORG + "&page=search&q=https://acme.example/browse/PLAN-1");
    assertThat(browser.texts(".ticket .answer")).containsExactly(answer);
    assertThat(browser.texts(".ticket li .tag")).containsExactly("Live", "Reverted");
  }

  @Test
  void hostileTitlesAreShortTextOnEveryPage() throws IOException {
    console.open(ORG + "&page=search&q=onerror");
    assertHarmless();
    follow(".items a[href*='page=change']", "acme/hostile#1");
    assertHarmless();
    follow("#trace-properties a[href*='page=issue']", "SHOP-4");
    assertHarmless();
    follow(".items a[href*='page=change']", "acme/hostile#1");
    follow("#trace-steps a[href*='page=deployment']", "Deployment of acme/hostile");
    assertHarmless();
    console.assertAccessible();
    follow(".items a[href*='page=incident']", "Incident");
    assertHarmless();
    console.assertAccessible();
  }

  @Test
  void anUnknownKeyGetsAMessage() {
    console.open(ORG + "&page=incident&id=%27%5C%00");

    assertThat(browser.texts("#page > *"))
        .singleElement()
        .asString()
        .contains("traced has no such incident");
  }

  private void search(String text) {
    browser.evaluate("document.activeElement.blur()");
    browser.type("/", text, Keys.ENTER);
  }

  private void assertHarmless() {
    String shown = browser.texts("main").get(0);
    assertThat(shown)
        .contains(ConsoleBrowser.HTML, "evil")
        .doesNotContain(Character.toString(0x202E), "W".repeat(81));
    assertThat(browser.texts("img[src=x], a[href^=javascript]")).isEmpty();
    console.assertFits();
  }

  private void follow(String link, String title) {
    browser.click(link);
    browser.awaitTrue("document.querySelector('main[aria-busy=false]')");
    browser.awaitText("h1", title);
  }

  private double weekendAfterReady() {
    return box(".axis .weekend", "left") - box(".longest .bar", "left");
  }

  private double box(String selector, String side) {
    return browser
        .evaluate(
            "document.querySelector('%s').getBoundingClientRect().%s".formatted(selector, side))
        .asDouble();
  }

  private String change(int number) {
    return ORG + "&page=change&id=" + TraceHistory.changeKey(console.analyst(), number);
  }
}
