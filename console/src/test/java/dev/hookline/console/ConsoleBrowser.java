package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.npm.NpmPackage;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.testsupport.browser.Browser;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A real Chromium, and two consoles on one database: one shows people, the other hides them. */
final class ConsoleBrowser implements AutoCloseable {
  /** A title or login that runs a script if it is read as HTML. */
  static final String HTML = "</script><img src=x onerror=alert(1)>";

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

  private final String to = LocalDate.now(ZoneOffset.UTC).plusDays(2).toString();
  private final List<ConsoleServer> consoles = new ArrayList<>();
  private final Map<PeopleVisibility, Integer> ports = new EnumMap<>(PeopleVisibility.class);
  private final EmbeddedClickHouse server;
  private final String database;
  private final StubServer stub;
  private final Browser browser;

  /** Skips the test class if there is no Chromium. The database may be filled later. */
  ConsoleBrowser(EmbeddedClickHouse server, String database, Path directory) throws IOException {
    Optional<Path> chromium = Executables.find("chromium");
    assumeTrue(chromium.isPresent(), "chromium is not on the PATH; install Debian's package");
    this.server = server;
    this.database = database;
    browser = new Browser(chromium.get(), Files.createDirectory(directory.resolve("chromium")));
    browser.emulate(1360, "light");
    stub =
        new StubServer()
            .stub("/settings", "{\"secrets\": [{\"org\": \"a-new\", \"source\": \"gitlab\"}]}")
            .stub("/tasks", "[]")
            .stub("/alerts", ALERTS);
  }

  Browser browser() {
    return browser;
  }

  ClickHouseClient analyst() {
    return config(server.httpUrl(), PeopleVisibility.VISIBLE).clickhouse().analyst();
  }

  /** The fixed end of every page's time, so that a page and a test query the same range. */
  String to() {
    return to;
  }

  /** Opens a page, such as {@code page=ci&org=acme}, with people visible. */
  void open(String query) {
    open(query, PeopleVisibility.VISIBLE);
  }

  void open(String query, PeopleVisibility people) {
    int port = ports.computeIfAbsent(people, unused -> startConsole(server.httpUrl(), people));
    browser.open("http://127.0.0.1:" + port + "/?" + query + "&to=" + to);
  }

  /** Starts another console, and returns its port. */
  int startConsole(String clickHouseUrl, PeopleVisibility people) {
    ConsoleServer console = new ConsoleServer(config(clickHouseUrl, people));
    consoles.add(console);
    return console.start();
  }

  /** Asserts that the open page fits and passes axe-core: on a dark phone and a light desktop. */
  void assertAccessible() throws IOException {
    browser.awaitTrue("!document.querySelector('[aria-busy=true]')");
    browser.evaluate(Files.readString(AXE.fetch().resolve("axe.min.js")) + ";0");
    try {
      for (int width : List.of(380, 1360)) {
        browser.emulate(width, width == 380 ? "dark" : "light");
        browser.awaitTrue("document.documentElement.scrollWidth <= " + width);
        assertThat(
                browser.strings(
                    "axe.run().then(r => r.violations.map(v => v.help + ': ' + v.nodes[0].html))"))
            .as("%s at %d px", browser.evaluate("location.search"), width)
            .isEmpty();
      }
    } finally {
      browser.emulate(1360, "light");
    }
  }

  /** One stub has the gateway's settings and the worker's alerts. No job listens. */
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
            "flink",
            "http://127.0.0.1:1",
            "clickhouse",
            Map.of(
                "url",
                clickHouseUrl,
                "database",
                database,
                "analystPassword",
                server.analystPassword(),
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
