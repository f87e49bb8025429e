package dev.hookline.metrics.console;

import static dev.hookline.console.ConsoleBrowser.HTML;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.browser.Browser;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the page's filters, as part of {@link WebPageIT}. */
abstract class FilterChecks {
  private final MetricsBrowser console;
  private final Browser browser;

  FilterChecks(MetricsBrowser console) {
    this.console = console;
    this.browser = console.browser();
  }

  @Test
  void aFilterStaysOnOtherPagesAndIsShownWhereItApplies() {
    console.open("page=issues");
    search("team", "sho");
    browser.type(Keys.ENTER);
    browser.awaitText("#scope", "acme, team shop");
    browser.awaitText("#panel-time-in-status .tag", "all teams");

    // The team filter is hidden, because no CI panel supports it.
    browser.click("nav [data-page=ci]");
    browser.awaitText("#panel-ci-summary", "Success rate");
    browser.awaitTrue("!document.forms.filters.team.offsetParent");
    assertThat(browser.texts("#scope").get(0)).doesNotContain("shop");

    browser.click("nav [data-page=delivery]");
    browser.awaitText("#scope", "acme, team shop");
  }

  @Test
  void aServiceThatWasSearchedForIsShownWithoutTheOtherFilters() {
    console.open("org=acme&page=search&q=acme/shop&team=search&repo=acme/hostile&from=30d");

    browser.click(".items a[href*='service=']");

    assertThat(browser.evaluate("location.search").asText())
        .contains("service=acme%2Fshop", "from=30d")
        .doesNotContain("team=", "repo=");
  }

  @Test
  void oneOf300RepositoriesIsFoundWithTheKeyboard() throws IOException {
    console.open("org=large&page=issues");
    assertThat(search("repo", "LARGE")).hasSize(301).contains("large/" + HTML);
    assertThat(browser.texts("img[src=x]")).isEmpty();
    console.assertAccessible();
    browser.type(Keys.ESCAPE);

    assertThat(search("repo", "99 app"))
        .containsExactly("large/app-199", "large/app-299", "large/app-99");
    browser.type(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ARROW_UP);
    assertThat(
            browser
                .evaluate("document.activeElement.ariaActiveDescendantElement.textContent")
                .asText())
        .isEqualTo("large/app-299");
    browser.type(Keys.ENTER);
    browser.awaitText("#scope", "large/app-299");

    assertThat(search("repo", "nothing")).isEmpty();
    assertThat(browser.texts(".popup:not([hidden]) [role=status]")).containsExactly("No match");
    browser.type(Keys.ENTER);
    browser.evaluate("document.activeElement.blur()");
    assertThat(browser.evaluate("document.forms.filters.repo.value").asText())
        .isEqualTo("large/app-299");

    browser.evaluate("document.forms.filters.repo.focus()");
    browser.type(Keys.ARROW_DOWN);
    browser.click("#repo-options li");
    browser.awaitTrue("!location.search.includes('repo=')");
  }

  @Test
  void aTimeZoneIsAmongTheRareFiltersAndIsFoundByItsCity() {
    String shown =
        "[...document.forms.filters.elements].filter(e => e.offsetParent).map(e => e.name)";
    console.open("org=acme&page=issues");
    browser.awaitTrue("document.forms.filters.org.length > 0");
    assertThat(browser.strings(shown))
        .containsExactly("org", "service", "team", "range", "from", "to", "more");
    browser.click("#filters > button");
    assertThat(browser.strings(shown)).endsWith("more", "repo", "period", "tz");

    assertThat(search("tz", "utc")).startsWith("UTC");
    assertThat(search("tz", "new york")).containsExactly("America/New_York");
    browser.clickAt(
        "{ const { x, y } = document.querySelector('#tz-options li').getBoundingClientRect(); [x + 9, y + 9] }");
    browser.awaitText("#scope", "America/New_York");
    browser.awaitText("#filters > button", "1 set");

    browser.evaluate("history.back()");
    browser.awaitText("#scope", "(UTC)");
    browser.awaitTrue("document.forms.filters.tz.value === ''");
  }

  @Test
  void theLastFullMonthAndQuarterHaveEndedInTheChosenZone() {
    console.open("org=acme&page=pipeline");
    chooseAtNewYear("Last full month", "1 Nov 2025 to 30 Nov 2025");
    chooseAtNewYear("Last full quarter", "1 Jul 2025 to 30 Sep 2025");

    console.open("org=acme&page=pipeline&tz=Pacific/Auckland");
    chooseAtNewYear("Last full month", "1 Dec 2025 to 31 Dec 2025");
    chooseAtNewYear("Last full quarter", "1 Oct 2025 to 31 Dec 2025");
  }

  /** Chooses a range when it is still 31 December 2025 in UTC, and already 2026 in Auckland. */
  private void chooseAtNewYear(String range, String expectedDays) {
    browser.awaitTrue("document.forms.filters.range.length > 0");
    browser.evaluate(
        """
        { Date = class extends Date {
            constructor(time = "2025-12-31T20:00:00Z") { super(time); }
          };
          const { range } = document.forms.filters;
          range.value = "%s";
          range.dispatchEvent(new Event("change", { bubbles: true })) }
        """
            .formatted(range));
    browser.awaitText("#scope", expectedDays);
  }

  /** Types into a filter, and returns the suggestions that it shows. */
  private List<String> search(String filter, String text) {
    browser.awaitTrue("document.forms.filters.org.length > 0");
    browser.evaluate("document.querySelector('#filters > [aria-expanded=false]')?.click()");
    browser.evaluate(
        "{ const e = document.forms.filters.%s; e.focus(); e.select() }".formatted(filter));
    browser.type(text);
    return browser.texts("#" + filter + "-options li");
  }
}
