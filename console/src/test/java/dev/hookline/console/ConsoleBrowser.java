package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.npm.NpmPackage;
import dev.hookline.testsupport.browser.Browser;
import dev.hookline.testsupport.junit.StubServer;
import dev.hookline.watermark.Stage;
import dev.hookline.watermark.Watermark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A test fixture with a real Chromium and two consoles on the same database, one that shows
 * personal data and one that hides it.
 */
public class ConsoleBrowser implements AutoCloseable {
  /** A title or login that runs a script if it is read as HTML. */
  public static final String HTML = "</script><img src=x onerror=alert(1)>";

  private static final NpmPackage AXE =
      new NpmPackage(
          "axe-core",
          "4.14.1",
          "sha512-FHfa+lmNjQZfJz1q8wKqIDwC6DExcHt/pkjNQb09a3NPjCKg2rhu5qb2S4r76ASyFNNtuFooJpZe37OgudVGtQ==");

  private static final String ALERTS =
      """
      {"messages": [{"id": "1", "org": "acme", "rule": "review-waiting", "text": "=HTML",
                     "state": "failed", "destination": "chat", "created_at": "2026-03-02T14:05:00Z",
                     "history": [{"at": "2026-03-02T14:05:01Z", "result": "refused", "detail": "HTTP 404"}]}],
       "destinations": [{"destination": "chat", "disabled": false, "pending": 2, "failed": 1,
                         "oldestPendingSeconds": 600}],
       "rules": [{"rule": "review-waiting", "state": "running", "detail": "every 5 min"}]}
      """
          .replace("HTML", HTML);

  private static final String REFUSED =
      """
      {"run": "a", "total": 2, "refusals": [
        {"number": 1, "receivedAt": "2026-03-02T14:05:00Z", "org": "acme", "source": "github", "type": "%s", "id": "refused-1",
         "status": 401, "reason": "signature-mismatch", "summary": "The signature matches no secret", "signed": false},
        {"number": 2, "receivedAt": "2026-03-02T14:06:00Z", "org": "", "source": "", "type": "push", "id": "refused-1",
         "status": 404, "reason": "not-found", "summary": "The URL does not exist", "signed": false}]}"""
          .formatted(HTML);

  private static final String SETTINGS =
      "{\"secrets\": [{\"org\": \"a-new\", \"source\": \"gitlab\"},"
          + " {\"org\": \"waiting\", \"source\": \"custom-stripe\"},"
          + " {\"org\": \"waiting\", \"source\": \"git\", \"name\": \"private-demo\"},"
          + " {\"org\": \"unused\", \"source\": \"git\", \"name\": \"private-demo\"}],"
          + " \"public_urls\": {\"shop/custom-shop\": \"https://hooks.example.com\"}, \"refusals\": [%s]}";

  private final String to = LocalDate.now(ZoneOffset.UTC).plusDays(2).toString();
  private final List<ConsoleServer> consoles = new ArrayList<>();
  private final Map<PeopleVisibility, Integer> ports = new EnumMap<>(PeopleVisibility.class);
  private final MigratedDatabase database;
  private final Path directory;
  private final StubServer stub;
  private final Browser browser;

  /**
   * Starts the browser, or skips the test class if there is no Chromium. The database may be filled
   * later.
   */
  public ConsoleBrowser(MigratedDatabase database, Path directory) throws IOException {
    this.database = database;
    this.directory = directory;
    browser = new Browser();
    browser.emulate(1360, "light");
    stub =
        new StubServer()
            .stub("/refusals", REFUSED)
            .stub("/settings", SETTINGS.formatted(""))
            .stub("/tasks", "[]")
            .stub("/alerts", ALERTS);
  }

  /** Sets the stages that the worker reports. */
  public void setStages(List<Stage> stages) {
    stub.stub("/watermark", new Watermark(Instant.now(), stages, List.of(), null).toJson());
  }

  /** Sets the refusals that the gateway reports, each a JSON object. */
  public void setRefusals(String... entries) {
    stub.stub("/settings", SETTINGS.formatted(String.join(",", entries)));
  }

  public Browser browser() {
    return browser;
  }

  public ClickHouseClient analyst() {
    return database.analyst();
  }

  /**
   * Returns the fixed end of every page's time range, so that the page and the test query the same
   * range.
   */
  public String to() {
    return to;
  }

  /** Opens a page, such as {@code page=pipeline&org=acme}, with people visible. */
  public void open(String query) {
    open(query, PeopleVisibility.VISIBLE);
  }

  public void open(String query, PeopleVisibility people) {
    int port =
        ports.computeIfAbsent(people, unused -> startConsole(database.url().toString(), people));
    browser.open("http://127.0.0.1:" + port + "/?" + query + "&to=" + to);
  }

  /** Opens a page without data, to which a test adds cards. Reuses that page if it is open. */
  public void openEmptyPage() {
    if (browser.evaluate("location.search.startsWith('?org=nobody&')").asBoolean()) {
      browser.evaluate("document.querySelectorAll('#page ~ *').forEach(card => card.remove())");
    } else {
      open("org=nobody");
    }
  }

  /** Starts another console, and returns its port. */
  public int startConsole(String clickHouseUrl, PeopleVisibility people) {
    ConsoleServer console = new ConsoleServer(config(clickHouseUrl, people));
    consoles.add(console);
    return console.start();
  }

  /**
   * Clicks an element, and returns the content of the file with the given name that it downloads.
   */
  public String download(String selector, String name) throws IOException {
    return browser.download(
        selector, Files.createTempDirectory(directory, "download").resolve(name));
  }

  /** Asserts that the open page fits a desktop and a phone. */
  public void assertFits() {
    try {
      resize(380, "light");
    } finally {
      resize(1360, "light");
    }
  }

  /**
   * Asserts that the open page fits a desktop and a phone, and passes axe-core at phone width in
   * the dark theme.
   */
  public void assertAccessible() throws IOException {
    browser.awaitTrue("!document.querySelector('[aria-busy=true]')");
    try {
      resize(380, "dark");
      assertNoViolations();
    } finally {
      resize(1360, "light");
    }
  }

  /**
   * Like {@link #assertAccessible}, but also runs axe-core at desktop width in the light theme. The
   * pages that are checked this way together use all colours.
   */
  public void assertAccessibleInBothThemes() throws IOException {
    assertAccessible();
    assertNoViolations();
  }

  private void resize(int width, String theme) {
    browser.emulate(width, theme);
    browser.awaitTrue("document.documentElement.scrollWidth <= " + width);
  }

  private void assertNoViolations() throws IOException {
    if (!browser.evaluate("'axe' in window").asBoolean()) {
      browser.evaluate(Files.readString(AXE.fetch().resolve("axe.min.js")) + ";0");
    }
    String violations =
        """
        axe.run({ resultTypes: ["violations"], preload: false })
          .then(result => result.violations.map(v => v.help + ": " + v.nodes[0].html))
        """;
    assertThat(browser.strings(violations))
        .as(() -> browser.evaluate("location.search + ' at ' + innerWidth").asText())
        .isEmpty();
  }

  /**
   * Returns the settings of a console for which one stub server plays both the gateway and the
   * worker. Flink is unreachable.
   */
  private ConsoleConfig config(String clickHouseUrl, PeopleVisibility people) {
    return Settings.of(
        ConsoleConfig.class,
        Map.of(
            "listen",
            "127.0.0.1:0",
            "people",
            people.name().toLowerCase(Locale.ROOT),
            "admin",
            stub.base().toString(),
            "worker",
            stub.base().toString(),
            "sqlEditor",
            clickHouseUrl,
            "flink",
            "http://127.0.0.1:1",
            "clickhouse",
            Map.of(
                "url",
                clickHouseUrl,
                "database",
                database.name(),
                "analystPassword",
                database.server().analystPassword(),
                "queryTimeout",
                "1min")));
  }

  @Override
  public void close() {
    browser.close();
    consoles.forEach(ConsoleServer::close);
    stub.close();
  }
}
