package dev.hookline.testsupport.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.standalone.servers.process.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium, driven by Selenium. A module that uses it adds selenium-chrome-driver. */
public final class Browser implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * A script that polls a condition inside the page for two seconds, which is much cheaper than
   * polling through the driver.
   */
  private static final String POLL =
      """
      (async () => {
        for (let i = 0; i < 50; i++) {
          try { if (%s) return true; } catch {}
          await new Promise(resolve => setTimeout(resolve, 40));
        }
        return false;
      })()""";

  private final ChromeDriver driver;

  /** Starts the browser, or skips the test if Chromium is not installed. */
  public Browser() {
    assumeTrue(isInstalled(), "chromedriver is not on the PATH; install Debian's chromium-driver");
    // With both paths given, Selenium Manager never runs, so nothing is downloaded.
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(Executables.find("chromium").orElseThrow().toFile())
            .addArguments("--headless", "--disable-gpu", "--disable-dev-shm-usage")
            .addArguments("--disable-component-update", "--window-size=1360,1100");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    options.setCapability(ChromeOptions.LOGGING_PREFS, Map.of(LogType.BROWSER, "SEVERE"));
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(Executables.find("chromedriver").orElseThrow().toFile())
            .withTimeout(TIMEOUT)
            .build();
    driver = new ChromeDriver(service, options);
    driver.executeCdpCommand("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
  }

  public static boolean isInstalled() {
    return Executables.find("chromedriver").isPresent() && Executables.find("chromium").isPresent();
  }

  /** Sets the viewport's width in pixels, and the theme, which is {@code light} or {@code dark}. */
  public void emulate(int width, String theme) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
  }

  /** Opens the URL of any page. */
  public void load(String address) {
    driver.get(address);
  }

  /** Opens the URL of a Hookline page, and waits until its content and charts are drawn. */
  public void open(String address) {
    load(address);
    awaitTrue(
        "document.querySelector('main[aria-busy=false]')"
            + " && !document.querySelector('hookline-chart:empty, .not-loaded, #problem:not(:empty)')");
  }

  /**
   * Waits until a JavaScript expression is true. Fails early if a script of the page has failed.
   */
  public void awaitTrue(String expression) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!evaluate(POLL.formatted(expression)).asBoolean()) {
      assertThat(takeErrors()).as("errors of the page").isEmpty();
      assertThat(System.nanoTime() < deadline)
          .as(() -> expression + " on " + texts("body"))
          .isTrue();
    }
  }

  /** Waits until an element contains the given text. */
  public void awaitText(String selector, String text) {
    awaitTrue(
        "document.querySelector(%s)?.textContent.includes(%s)"
            .formatted(literal(selector), literal(text)));
  }

  /** Returns the text of each element that a selector finds, including hidden text. */
  public List<String> texts(String selector) {
    return strings(
        "[...document.querySelectorAll(%s)].map(e => e.textContent)".formatted(literal(selector)));
  }

  /** Evaluates a JavaScript expression that returns an array, and returns its elements as text. */
  public List<String> strings(String expression) {
    return evaluate(expression).valueStream().map(JsonNode::asText).toList();
  }

  /** Clicks with the mouse at the [x, y] coordinates that a JavaScript expression returns. */
  public void clickAt(String expression) {
    JsonNode point = evaluate(expression);
    new Actions(driver)
        .moveToLocation(point.get(0).asInt(), point.get(1).asInt())
        .click()
        .perform();
  }

  /**
   * Finds and clicks an element in a single script, so that the page cannot replace the element in
   * between.
   */
  public void click(String selector) {
    driver.executeScript("document.querySelector(arguments[0]).click()", selector);
  }

  /** Types texts and {@link org.openqa.selenium.Keys} into the focused element. */
  public void type(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Clicks an element, and returns the content of the file that the click downloads. */
  public String download(String selector, Path expectedFile) throws IOException {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", expectedFile.getParent().toString()));
    click(selector);
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(expectedFile).isNotEmptyFile());
    return Files.readString(expectedFile);
  }

  /**
   * Runs JavaScript in the page, and returns the value of its last statement. If that is a promise,
   * waits for its result.
   */
  public JsonNode evaluate(String script) {
    JsonNode result =
        JSON.valueToTree(
            driver.executeCdpCommand(
                "Runtime.evaluate",
                Map.of("expression", script, "returnByValue", true, "awaitPromise", true)));
    assertThat(result.has("exceptionDetails")).as(result::toString).isFalse();
    return result.at("/result/value");
  }

  /** Returns the uncaught exceptions and Content-Security-Policy violations since the last call. */
  public List<String> takeErrors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .filter(message -> !message.contains("Failed to load resource"))
        .toList();
  }

  private static String literal(String text) {
    return JSON.getNodeFactory().textNode(text).toString();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
