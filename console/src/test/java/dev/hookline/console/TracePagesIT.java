package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.browser.Browser;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The pages of a change, a deployment and an incident, and the search, in a real Chromium. */
class TracePagesIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String DATABASE = "trace_pages";
  private static final String LANES = ".timeline li";
  private static final String STEPS = "#trace-steps tbody td:first-child";

  @TempDir private static Path directory;
  private static ConsoleBrowser console;
  private static Browser browser;

  @BeforeAll
  static void start() throws IOException {
    console = new ConsoleBrowser(SERVERS.clickHouse(), DATABASE, directory);
    browser = console.browser();
    TraceHistory.create(SERVERS.clickHouse(), DATABASE);
  }

  @AfterEach
  void noScriptFailedAndNoUuidIsShown() {
    assertThat(browser.takeErrors()).isEmpty();
    assertNoUuid();
  }

  @AfterAll
  static void stop() {
    if (console != null) {
      console.close();
    }
  }

  @Test
  void aChangeSaysWhetherItIsLiveAndDrawsItsWaitsToScale() throws IOException {
    console.open(change(1));

    assertThat(answer())
        .matches(
            "Live in cart and web since Wed .*, 09:00; it waited longest for the first review, 6 d\\.");
    assertThat(strippedTexts(STEPS))
        .containsSubsequence(
            "SHOP-1 in progress",
            "First commit",
            "Run of tests failed after 6 min",
            "Ready for review",
            "Approved by secret-reviewer",
            "Merged",
            "Deployed to cart production",
            "Deployed to web production",
            "Incident opened Totals are off by one cent",
            "SHOP-1 resolved");
    assertThat(browser.texts("#trace-properties dd"))
        .contains("Counted")
        .anyMatch(text -> text.startsWith("Assisted by Claude"));
    double day = box(".longest .bar", "width") / 6;
    assertThat(day).as("a ticket of a year leaves room for the change").isGreaterThan(60);
    assertThat(browser.texts(LANES + ":has(.cut-left) strong")).containsExactly("365 d 23 h");
    assertThat(box("[data-kind=failure] .bar", "width")).isCloseTo(day * 3 / 24, within(1.0));
    // It was ready on Wednesday at 10:30, which is 2 d 13.5 h before Saturday.
    assertThat(box(".axis .weekend", "width")).isCloseTo(2 * day, within(1.0));
    assertThat(weekendAfterReady()).isCloseTo(day * 61.5 / 24, within(1.0));
    console.assertAccessible();

    console.open(change(1) + "&tz=Asia/Tokyo");
    assertThat(answer()).contains("18:00");
    assertThat(weekendAfterReady()).isCloseTo(day * (61.5 - 9) / 24, within(1.0));
  }

  @Test
  void aChangeThatIsNotLiveSaysWhy() {
    console.open(change(2));
    assertThat(answer()).startsWith("Not live: reverted on Thu ");
    assertThat(strippedTexts(STEPS)).contains("Reverted by acme/shop#3");

    console.open(change(4));
    assertThat(answer())
        .contains("Live in cart ", "but not yet in web")
        .matches(".*for the deployment of web, .* so far\\.");
    assertThat(box(".running.bar[style]", "right")).isCloseTo(box(".axis", "right"), within(1.0));

    console.open(change(6));
    assertThat(answer()).startsWith("Not live: closed without a merge");
    assertThat(browser.texts("#trace-properties dd"))
        .contains("Not counted: closed without a merge");
  }

  @Test
  void manyReviewsAndTimesOutOfOrderAreNamed() {
    console.open(change(5));

    assertThat(browser.texts(STEPS)).hasSizeLessThan(25);
    assertThat(browser.texts("[data-kind=reviews] .bar")).hasSize(200);
    assertThat(browser.texts("#trace-timeline .footnote"))
        .contains(
            "The steps leave out 190 of 200 reviews.", "The steps leave out 190 of 200 CI runs.")
        .anyMatch(note -> note.startsWith("The first commit is dated after"));
  }

  @Test
  void linksLeadFromAChangeToItsDeploymentItsIncidentAndItsEvents() {
    console.open(change(1));
    follow(".timeline li:nth-last-child(2) a", "Deployment of web");
    assertThat(answer())
        .endsWith(
            "with 1 change; it had an incident, and recovered after 3 h."
                + " The link was found by time, so it is only the likely cause.");
    assertThat(browser.texts(".items .name"))
        .contains("acme/shop#1", "Previous")
        .doesNotContain("Next");
    assertNoUuid();

    follow(".items a[href*='page=incident']", "Incident");
    assertThat(answer())
        .isEqualTo(
            "Resolved after 2 h 20 min; the likely cause is the deployment of web 40 min before it.");
    assertThat(browser.texts("#page").get(0)).contains("Found by time", "3 h from the deployment");
    assertNoUuid();

    follow(".items a[href*='page=change']", "acme/shop#1");
    assertThat(browser.texts("#trace-summary a[href='https://github.com/acme/shop/pull/1']"))
        .hasSize(1);
    browser.click("#trace-summary a[href*=entity]");
    browser.awaitText("dialog[open] table", "ready_for_review");
    browser.click("dialog button");
    browser.awaitTrue("!location.search.includes('entity') && location.search.includes('id=')");

    browser.click("#trace-steps a[href*='page=deployment']");
    browser.awaitText("h1", "Deployment of cart");
    follow("li:first-child > div a[href*='page=deployment']", "Deployment of cart");
    browser.awaitText(".answer", "Deployed on Mon");
    follow(".items a[href*='page=change']", "acme/shop@");
    assertThat(strippedTexts(STEPS)).startsWith("Commit written", "Pushed");
  }

  @Test
  void theSearchShowsATicketWithTheStateOfItsChanges() throws IOException {
    console.open("org=acme&page=setup");
    browser.press("/");
    browser.type("shop-1");
    browser.evaluate("document.activeElement.form.requestSubmit()");

    browser.awaitText(".ticket", "1 of its 2 changes is fully live, and 1 partly.");
    assertThat(browser.texts(".ticket li .tag")).containsExactly("Partly live", "Live");
    assertThat(browser.texts(".ticket .wait").get(1))
        .isEqualTo("6 d longest wait, for the first review");
    console.assertAccessible();
    follow(".ticket li:last-child a", "acme/shop#1");

    console.open("org=acme&page=search&q=SHOP-2");
    browser.awaitText(".ticket", "Its change was reverted.");
    assertThat(browser.texts(".ticket li .tag")).containsExactly("Live", "Reverted");

    console.open("org=acme&page=search&q=zzzzzz");
    assertThat(browser.texts("#page > .empty")).hasSize(1);
  }

  @Test
  void theSearchAndThePageNameTheSameLongestWait() {
    for (int number = 1; number <= 6; number++) {
      console.open("org=acme&page=search&q=acme/shop%23" + number);
      String item = ".items li:has(a[href$='%3A" + number + "'])";
      List<String> found = browser.texts(item + " .wait strong");
      follow(item + " a", "acme/shop#" + number);

      // The hours of a wait that still runs may change between the two pages.
      assertThat(browser.texts(".longest strong").get(0).replaceFirst(" d .*so far", ""))
          .isEqualTo(found.get(0).replaceFirst(" d .*so far", ""));
    }
  }

  @Test
  void hostileTitlesAreShortTextOnEveryPage() throws IOException {
    console.open("org=acme&page=search&q=onerror");
    assertHarmless();
    follow(".items a[href*='page=change']", "acme/hostile#1");
    assertHarmless();
    follow("#trace-steps a[href*='page=deployment']", "Deployment of acme/hostile");
    assertHarmless();
    follow(".items a[href*='page=incident']", "Incident");
    assertHarmless();
  }

  @Test
  void hiddenPeopleAreNeitherShownNorSent() {
    console.open(change(1));
    assertThat(pageAndResponse()).contains("secret-author", "secret-reviewer");

    console.open(change(1), PeopleVisibility.HIDDEN);
    assertThat(pageAndResponse()).contains("Approved").doesNotContain("secret-");
    follow(".timeline li:nth-last-child(2) a", "Deployment of web");
    assertThat(pageAndResponse()).doesNotContain("secret-");
    follow(".items a[href*='page=incident']", "Incident");
    assertThat(pageAndResponse()).doesNotContain("secret-");
    follow(".items a[href*='page=change']", "acme/shop#1");
    follow("#trace-properties a[href*='page=search']", "Search");
    assertThat(pageAndResponse()).contains("Round prices").doesNotContain("secret-");
  }

  @Test
  void anUnknownKeyOrOneOfAnotherOrganisationGetsAMessage() {
    for (String page : List.of("change", "deployment", "incident")) {
      console.open("org=acme&page=" + page + "&id=%27%5C%00");
      assertThat(browser.texts("#page > *"))
          .singleElement()
          .asString()
          .contains("acme has no such " + page);
    }
    console.open(change(1));
    assertThat(
            browser
                .evaluate(
                    "fetch('api/change' + location.search.replace('org=acme', 'org=other')).then(r => r.status)")
                .asInt())
        .isEqualTo(404);
  }

  private static void assertHarmless() throws IOException {
    String shown = browser.texts("main").get(0);
    assertThat(shown)
        .contains(ConsoleBrowser.HTML, "evil")
        .doesNotContain(Character.toString(0x202E), "W".repeat(81));
    assertThat(browser.texts("img[src=x], a[href^=javascript]")).isEmpty();
    console.assertAccessible();
  }

  private static void assertNoUuid() {
    assertThat(browser.texts("main").get(0)).doesNotContainPattern("[0-9a-f]{8}-[0-9a-f]{4}-");
  }

  private static String pageAndResponse() {
    return browser.texts("main").get(0)
        + browser
            .evaluate(
                "fetch('api/' + new URLSearchParams(location.search).get('page') + location.search).then(r => r.text())")
            .asText();
  }

  private static void follow(String link, String title) {
    browser.click(link);
    browser.awaitTrue("document.querySelector('main[aria-busy=false]')");
    browser.awaitText("h1", title);
  }

  private static String answer() {
    return browser.texts(".answer").get(0);
  }

  private static List<String> strippedTexts(String selector) {
    return browser.texts(selector).stream().map(String::strip).toList();
  }

  private static double weekendAfterReady() {
    return box(".axis .weekend", "left") - box(".longest .bar", "left");
  }

  private static double box(String selector, String side) {
    return browser
        .evaluate(
            "document.querySelector('%s').getBoundingClientRect().%s".formatted(selector, side))
        .asDouble();
  }

  private static String change(int number) {
    String sql =
        "SELECT change_key FROM v_pull_requests WHERE repo_name = 'acme/shop' AND number = {number:UInt64}";
    Map<String, String> values = Map.of("number", Integer.toString(number));
    return "org=acme&page=change&id="
        + console.analyst().query(sql, values).at("/data/0/change_key").asText();
  }
}
