package dev.hookline.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConnectionStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A temporary HTTP server for GitHub's App manifest flow. It serves the form that posts the
 * manifest, and the page to which GitHub redirects afterwards. Both require a random {@code state}
 * parameter, so that another site cannot inject its own App.
 */
final class ManifestServer implements AutoCloseable {

  /**
   * The format of the temporary code from GitHub. The code is validated because it is inserted into
   * a URL path.
   */
  static final String CODE = "[\\w-]{1,200}";

  private final String state = ConnectionStore.newSecret().reveal();
  private final CompletableFuture<String> created = new CompletableFuture<>();
  private final AppManifest manifest;
  private final UnaryOperator<String> exchangeCode;
  private final HttpServer server;

  /**
   * Starts the server.
   *
   * @param listen the address to listen on; port 0 picks a free port
   * @param exchangeCode exchanges GitHub's code for the App's credentials, stores them, and returns
   *     the URL of the App's installation page
   */
  ManifestServer(AppManifest manifest, InetSocketAddress listen, UnaryOperator<String> exchangeCode)
      throws IOException {
    this.manifest = manifest;
    this.exchangeCode = exchangeCode;
    server = HttpServer.create(listen, 0);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Returns the URL that the user must open in a browser. */
  String startUrl() {
    return base() + "/start?state=" + state;
  }

  private String base() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Waits until GitHub has created the App and its credentials are stored. */
  void await(Duration timeout) throws InterruptedException {
    try {
      created.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw HooklineException.checkFailed(
          "GitHub has not returned to this command; run it again. If GitHub has created the App,"
              + " add --code with the code from the browser's address");
    } catch (ExecutionException e) {
      throw (RuntimeException) e.getCause();
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    String code = parameter(exchange, "code");
    if (!MessageDigest.isEqual(
        parameter(exchange, "state").getBytes(UTF_8), state.getBytes(UTF_8))) {
      respond(
          exchange,
          403,
          "This request is not from the running command. Open the address that it has printed.");
    } else if (created.isDone()) {
      respond(exchange, 409, "This step is over. See the terminal.");
    } else if (exchange.getRequestURI().getPath().equals("/start")) {
      respond(exchange, 200, form());
    } else if (code.matches(CODE)) {
      finish(exchange, code);
    } else {
      respond(exchange, 400, "GitHub's code is missing.");
    }
  }

  private void finish(HttpExchange exchange, String code) throws IOException {
    String installPage;
    try {
      installPage = exchangeCode.apply(code);
    } catch (RuntimeException e) {
      try {
        respond(exchange, 502, "The App was not stored. See the terminal.");
      } finally {
        created.completeExceptionally(e);
      }
      return;
    }
    try {
      exchange.getResponseHeaders().set("Location", installPage);
      respond(exchange, 302, "Now install the App.");
    } finally {
      created.complete(installPage);
    }
  }

  private String form() {
    return """
        <form method="post" action="%s">
        <input type="hidden" name="manifest" value="%s">
        <button>Continue to GitHub</button>
        </form>
        <script>document.forms[0].submit()</script>
        """
        .formatted(
            escape(manifest.formUrl(state)), escape(manifest.json(base() + "/created").toString()));
  }

  private static String escape(String attribute) {
    return attribute.replace("&", "&amp;").replace("\"", "&quot;");
  }

  private static String parameter(HttpExchange exchange, String name) {
    return Stream.of(String.valueOf(exchange.getRequestURI().getRawQuery()).split("&"))
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> pair.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }

  private static void respond(HttpExchange exchange, int status, String html) throws IOException {
    try (exchange) {
      byte[] body = ("<!doctype html><title>Hookline</title>\n" + html).getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
