package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitHubAppApi;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates a GitHub App and connects it to the gateway. Once the App's credentials are stored, the
 * remaining steps can safely be repeated by running the command again.
 */
final class AppSetup {

  private static final String FIND_EVENT =
      """
      SELECT 1 FROM v_events
      WHERE org = {org:String} AND source = 'github' AND event_id IN {ids:Array(String)} LIMIT 1""";

  private final ConnectSession connection;
  private final URI api;
  private final String owner;
  private final String url;
  private final Map<String, String> environment;

  /**
   * Prepares the setup of a GitHub App for {@code owner}, a GitHub organisation or user.
   *
   * @param url the gateway's public address
   */
  AppSetup(
      ConnectSession connection,
      URI api,
      String owner,
      String url,
      Map<String, String> environment) {
    this.connection = connection;
    this.api = api;
    this.owner = owner;
    this.url = url;
    this.environment = environment;
  }

  /**
   * The {@code app} section of a connection file. It holds the URL of the GitHub page where the
   * user installs the App.
   */
  public record App(String installPage) {}

  /** Lets the user create the GitHub App in a browser, and stores its credentials. */
  void create(boolean personal, int port, Duration timeout)
      throws IOException, InterruptedException {
    AppManifest manifest = new AppManifest(AppManifest.serverOf(api), owner, personal, hookUrl());
    // In a container, a published port is not forwarded to loopback, so the host is configurable.
    String host = environment.getOrDefault("HOOKLINE_LISTEN_HOST", "");
    InetSocketAddress listen = new InetSocketAddress(host.isBlank() ? "127.0.0.1" : host, port);
    try (ManifestServer server = new ManifestServer(manifest, listen, this::exchange)) {
      print(
          "Open this address in a browser. Confirm the App, then install it for all repositories.");
      print("  " + server.startUrl());
      if (!personal) {
        print(
            "You must be an owner of %s. For a personal account, run this again with --personal."
                .formatted(owner));
      }
      openBrowser(server.startUrl());
      server.await(timeout);
    }
  }

  private void openBrowser(String address) {
    if (environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY")) {
      try {
        new ProcessBuilder("xdg-open", address)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
      } catch (IOException e) {
        connection.terminal().log("no browser was opened: " + e.getMessage());
      }
    }
  }

  /**
   * Exchanges the temporary code from GitHub for the App's credentials, stores them, and returns
   * the URL of the App's installation page.
   */
  String exchange(String code) {
    JsonNode app;
    try {
      app = GitHubAppApi.convert(api, code, Sleeper.SYSTEM, connection.terminal()::log);
    } catch (ApiException e) {
      throw HooklineException.error(
          e.getMessage()
              + "; a code works once, for an hour. Try it again with --code, or delete the App at"
              + " GitHub and connect again",
          e);
    }
    // Stored before anything else can fail: GitHub never shows the key again.
    String secret = app.path("webhook_secret").asText("");
    String installPage = app.path("html_url").asText() + "/installations/new";
    ObjectNode github =
        object(
            "url",
            api,
            "owner",
            owner,
            "appId",
            app.path("id").asText(),
            "appKey",
            app.path("pem").asText());
    github.putNull("token"); // an earlier token would be used instead of the App
    connection.save(
        List.of(secret.isBlank() ? ConnectionStore.newSecret() : new Secret(secret)),
        Optional.of(url),
        object("api", github, "app", object("installPage", installPage)));
    print("The App is created. Its key and its secret are in " + file());
    return installPage;
  }

  /**
   * Sets the GitHub App's webhook URL and secret. Then waits until the App is installed, and until
   * one of its deliveries has reached ClickHouse. Returns exit code 0, or throws after a timeout.
   */
  int finish(Duration timeout, String workerNote) throws InterruptedException {
    ConnectionStore store = connection.store();
    var github = store.read(connection.key(), "api", ApiConfig.GitHub.class).orElseThrow();
    String page = store.read(connection.key(), "app", App.class).orElseThrow().installPage();
    boolean active = connection.activate();
    GitHubAppApi app = new GitHubAppApi(github, Sleeper.SYSTEM, connection.terminal()::log);
    setWebhook(app);
    DeliveryCheck deliveryCheck =
        new DeliveryCheck(
            app, hookUrl(), this::isAnyStored, Sleeper.SYSTEM, connection.terminal()::log);
    Optional<String> problem =
        active
            ? deliveryCheck.awaitInstallation(owner, page, timeout)
            : Optional.of("the gateway lacks the file above");
    // The worker's tasks have been failing while the App was not installed. Saving the connection
    // again makes the worker restart them immediately.
    connection.save(connection.secrets(), Optional.of(url), object("api", object("url", api)));
    if (problem.isEmpty()) {
      problem = deliveryCheck.awaitDelivery(timeout);
    }
    if (problem.isPresent()) {
      throw HooklineException.checkFailed(problem.get() + ". Then run this command again");
    }
    print("Connected: a delivery from GitHub to " + hookUrl() + " is stored.");
    print(workerNote);
    connection.printPage();
    return ExitCode.OK;
  }

  private void setWebhook(GitHubAppApi app) {
    try {
      app.setWebhook(hookUrl(), connection.secrets().get(0));
    } catch (ApiException | HooklineException e) {
      throw HooklineException.error(
          "%s; if the App was deleted, remove %s and connect again"
              .formatted(e.getMessage(), file()),
          e);
    }
  }

  private boolean isAnyStored(List<String> eventIds) {
    Sql sql = Sql.of(FIND_EVENT).bind("org", connection.key().org()).bind("ids", eventIds);
    return !connection.installation().analyst().text(sql, "TSV").isBlank();
  }

  private String hookUrl() {
    return url + "/webhooks/github/" + connection.key().org();
  }

  private Path file() {
    return connection.store().file(connection.key(), "yaml");
  }

  private void print(String line) {
    connection.terminal().print(line);
  }
}
