package dev.hookline.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installations;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.provider.Provider;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.GitHubAppApi;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.reconciler.fake.GitHubManifests;
import dev.hookline.reconciler.fake.GitLabHooks;
import dev.hookline.secrets.ConnectedSecrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectCommandTest {
  private static final ConnectionStore.Key KEY = new ConnectionStore.Key("acme", "github");
  private static final String NOWHERE = "http://127.0.0.1:1";
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  @AutoClose private final FakeApiServer api = new FakeApiServer(Instant.now());
  @AutoClose private final GitHubManifests github = new GitHubManifests(api, 0);
  private final AppManifest manifest = new AppManifest(github.url(), "acme", false, NOWHERE + "/x");
  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "HOOKLINE_ADMIN", NOWHERE, "HOOKLINE_INSTALLATION", Installations.FILE.toString()));
  @TempDir private Path home;

  @Test
  void aCodeIsAcceptedOnlyWithTheState() throws Exception {
    List<String> codes = new ArrayList<>();
    try (ManifestServer server =
        new ManifestServer(
            manifest,
            ANY_PORT,
            code -> {
              codes.add(code);
              return "https://example.org/install";
            })) {
      String back = confirm(get(server.startUrl()).body());
      assertThat(get(back.replace("state=", "state=0")).statusCode()).isEqualTo(403);
      assertThat(get(server.startUrl().replaceAll("\\?.*", "")).statusCode()).isEqualTo(403);
      assertThat(codes).isEmpty();
      assertThat(get(back).headers().firstValue("Location"))
          .hasValue("https://example.org/install");
      server.await(Duration.ofMinutes(1));
      assertThat(get(back).statusCode()).isEqualTo(409);
      assertThat(codes).hasSize(1);
    }
  }

  @Test
  void theAppIsStoredForItsOwnerOnlyAndASecondRunKeepsIt() throws Exception {
    CommandRun first = createApp();
    assertThat(first.exitCode()).as(first.err()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(first.out()).contains("Copy " + store().file(KEY, "yaml"));
    assertThat(Files.getPosixFilePermissions(store().file(KEY, "yaml")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    assertThat(first.out()).endsWith(connect("github", "acme").out());
    assertThat(github.manifests).hasSize(1);
    assertThat(connect("github", "other", "--org", "acme").err()).contains("is connected to acme");
  }

  @Test
  void theDeliveryLogSaysWhyNothingArrives() throws Exception {
    createApp();
    GitHubAppApi app =
        new GitHubAppApi(
            store().read(KEY, "api", ApiConfig.GitHub.class).orElseThrow(),
            Sleeper.SYSTEM,
            line -> {});
    assertThat(waiting(app, true).awaitInstallation("Acme", "PAGE", Duration.ZERO))
        .hasValue("the App is not installed in Acme; install it at PAGE");
    get(github.url() + "/apps/hookline/installations/new");
    assertThat(waiting(app, true).awaitInstallation("Acme", "PAGE", Duration.ZERO)).isEmpty();
    Duration timeout = Duration.ofSeconds(3);
    assertThat(waiting(app, true).awaitDelivery(timeout).orElseThrow()).contains("cannot reach");

    AtomicInteger status = new AtomicInteger(401);
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(status.get(), -1);
          exchange.close();
        });
    proxy.start();
    try {
      connect("github", "acme", "--url", "http://127.0.0.1:" + proxy.getAddress().getPort());
      assertThat(waiting(app, true).awaitDelivery(timeout).orElseThrow())
          .contains("signature is wrong");
      status.set(202);
      assertThat(waiting(app, false).awaitDelivery(timeout).orElseThrow()).contains("not stored");
      assertThat(waiting(app, true).awaitDelivery(timeout)).isEmpty();
    } finally {
      proxy.stop(0);
    }
  }

  @Test
  void aSecondRunPrintsTheSameSecretAndAddress() throws IOException {
    for (String source :
        List.of(
            "gitlab",
            "jira",
            "flux",
            "alertmanager",
            "api",
            "stripe",
            "svix",
            "standard-webhooks")) {
      CommandRun first = connect(source, "acme", "--url", "https://hooks.example.org/");
      assertThat(first.out()).as(first.err()).contains("https://hooks.example.org/", "Copy ");
      assertThat(first.out()).contains("status --all");
      var named = ConnectedSecrets.addTo(Map.of(), store());
      assertThat(connect(source, "acme")).isEqualTo(first);
      assertThat(ConnectedSecrets.addTo(Map.of(), store())).as("the names stay").isEqualTo(named);
    }
    assertThat(connect("pagerduty", "acme").exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
  }

  @Test
  void aWebhookByHandGetsASecretThatALaterAppLeavesValid() throws Exception {
    CommandRun first = connect("github", "Acme", "--webhook", "--url", "https://hooks.example.org");
    Secret secret = store().webhook(KEY).orElseThrow().secrets().getFirst();

    assertThat(first.exitCode()).as(first.err()).isEqualTo(ExitCode.OK);
    assertThat(first.out())
        .contains("https://hooks.example.org/webhooks/github/acme", secret.reveal());
    assertThat(connect("github", "acme", "--webhook").out()).contains(secret.reveal());
    assertThat(connect("github", "acme", "--webhook", "--code", "abc").err()).contains("--code");
    assertThat(github.manifests).isEmpty();

    createApp();
    assertThat(store().webhook(KEY).orElseThrow().secrets()).contains(secret);
  }

  @Test
  void theSendersAreAskedForTheEventsOfTheQuestions() {
    assertThat(manifest.json(NOWHERE).toString())
        .contains(
            "workflow_job", "dependabot_alert", "branch_protection_rule", "repository_ruleset")
        .contains("\"vulnerability_alerts\":\"read\"", "\"administration\":\"read\"");
    assertThat(connect("jira", "acme").out()).contains("Issue", "Worklog", "Sprint", "Version");
  }

  @Test
  void aWritableMountGetsTheFileAndACopyKeepsItsTime(@TempDir Path mount) throws IOException {
    ConnectionStore.Key key = new ConnectionStore.Key("acme", "jira");
    ConnectionStore mounted = new ConnectionStore(mount);
    HttpServer admin = HttpServer.create(ANY_PORT, 0);
    admin.createContext(
        "/settings",
        exchange -> {
          ConnectionStore.Webhook webhook = mounted.webhook(key).orElseThrow();
          String name = ConnectedSecrets.nameOf(webhook, webhook.secrets().get(0));
          byte[] body =
              "{\"secrets\":[{\"org\":\"acme\",\"source\":\"jira\",\"name\":\"%s\"}]}"
                  .formatted(name)
                  .getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    admin.start();
    try {
      environment.put("HOOKLINE_ADMIN", "http://127.0.0.1:" + admin.getAddress().getPort());
      environment.put(ConnectionStore.VARIABLE, mount.toString());
      assertThat(connect("jira", "acme").out()).contains("Secrets stored").doesNotContain("Copy ");
    } finally {
      admin.stop(0);
    }
    assertThat(home).isEmptyDirectory();

    Instant connectedAt = mounted.connectedAt(key);
    Files.setLastModifiedTime(
        mounted.file(key, "yaml"), FileTime.from(connectedAt.plusSeconds(60)));
    assertThat(mounted.connectedAt(key)).isEqualTo(connectedAt);
  }

  @Test
  void aDescriptionIsValidatedAndStoredForTheGateway(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(directory.resolve("billing.yaml"), "signature: header:S\nhash: md5");
    assertThat(connect("custom", "acme", file.toString()).err()).contains("billing.yaml", "hash");
    assertThat(home).isEmptyDirectory();

    Files.writeString(file, "signature: header:S\ntype: kind");
    assertThat(connect("custom", "acme", file.toString()).out())
        .contains("/webhooks/custom-billing/acme");
    assertThat(
            ConnectedSecrets.addTo(Map.of(), store())
                .get("acme")
                .provider("custom-billing")
                .flatMap(Provider::eventTypeField))
        .hasValue("kind");
  }

  @Test
  void aDescriptionThatChangesIdsIsRefused(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(directory.resolve("billing.yaml"), "signature: token\nid: [a, b]");
    assertThat(connect("custom", "acme", file.toString()).err()).doesNotContain("count twice");
    assertThat(connect("custom", "acme", file.toString()).err()).doesNotContain("count twice");

    Files.writeString(file, "signature: token\nid: [a, b]\neach: .");
    assertThat(connect("custom", "acme", file.toString()).err()).contains("count twice");

    connect("stripe", "acme");
    Path shipped = Files.move(file, directory.resolve("stripe.yaml"));
    assertThat(connect("custom", "acme", shipped.toString()).err()).contains("count twice");
  }

  @Test
  void aShippedSourceKeepsItsRedactionWhenItIsConnectedAgain(@TempDir Path directory)
      throws IOException {
    connect("posthog", "acme");
    Path file = Files.writeString(directory.resolve("posthog.yaml"), "redact: properties.$ip");
    assertThat(connect("custom", "acme", file.toString()).err()).doesNotContain("count twice");

    assertThat(connect("posthog", "acme").out())
        .containsPattern(
            "new PostHog\\('\\p{XDigit}+', \\{host: '.*/webhooks/custom-posthog/acme'");

    Provider provider =
        ConnectedSecrets.addTo(Map.of(), store())
            .get("acme")
            .provider("custom-posthog")
            .orElseThrow();
    assertThat(((CustomProvider) provider).description())
        .extracting(SourceDescription::id, SourceDescription::redact)
        .containsExactly(List.of("uuid"), List.of("properties.$ip"));
  }

  @Test
  void aSecondRunKeepsTheUsersDescriptionOfAShippedSource(@TempDir Path directory)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("backend.yaml"),
            "{signature: 'header:S', key: base64, id: event_id}");
    connect("custom", "acme", file.toString());
    Path stored = store().file(new ConnectionStore.Key("acme", "custom-backend"), "yaml");
    String before = Files.readString(stored);
    connect("jira", "acme", "--url", "https://hooks.example.org");

    assertThat(connect("backend", "acme").out()).contains("Secret   whsec_").doesNotContain("curl");
    assertThat(stored).hasContent(before);
    assertThat(connect("custom", "acme", file.toString()).err()).doesNotContain("warning");
    assertThat(stored).hasContent(before);
    assertThat(addSecret("backend", "not-base64!").err()).contains("base64");
    assertThat(stored).hasContent(before);

    assertThat(addSecret("backend", "whsec_" + "A".repeat(32)).out()).contains("stored: 2");
    assertThat(stored).content().contains("event_id");
  }

  @Test
  void aRunChangesOnlyTheValuesThatItWasGiven() throws IOException {
    connect("stripe", "acme");
    Path stored = store().file(new ConnectionStore.Key("acme", "custom-stripe"), "yaml");
    Files.writeString(stored.resolveSibling("shop"), "first");
    String byHand =
        """
        # Ask the billing team.
        webhook:
          secrets:
            - "${file:shop}" # the shop
          url: https://old.example.org # the proxy
        description: {redact: [data.object.email]}
        owner: billing
        """;
    Files.writeString(stored, byHand);

    connect("stripe", "acme");
    assertThat(stored).hasContent(byHand);

    connect("stripe", "acme", "--url", "https://new.example.org");
    addSecret("stripe", "second");
    assertThat(Files.readString(stored).replaceFirst(".*revision.*\n", ""))
        .isEqualTo(
            byHand
                .replace("https://old.example.org", "\"https://new.example.org\"")
                .replace("the shop\n", "the shop\n    - \"second\"\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id: id                | id: id, cloudEvents: true | count twice
          type: t               | type: t, tokenField: key  | count twice
          type: t               | type: u                   | count twice
          id: id, time: at      | id: id, time: paid        | count twice
          id: id, time: at      | id: id                    | count twice
          id: id, sharedId: a   | id: id                    | count twice
          id: id                | id: id, sharedId: a       | ''
          id: id                | id: id, time: at          | ''
          id: id, type: t       | id: id, type: u           | ''
          """)
  void aChangeThatWouldDoubleRetriesNeedsConfirmation(
      String before, String after, String refusal, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("billing.yaml");
    Files.writeString(file, "{signature: token, " + before + "}");
    connect("custom", "acme", file.toString());
    Files.writeString(file, "{signature: token, " + after + "}");

    for (int attempt = 0; attempt < 2; attempt++) {
      CommandRun run = connect("custom", "acme", file.toString());
      assertThat(run.exitCode()).isEqualTo(refusal.isEmpty() ? 0 : 2);
      assertThat(run.err()).contains(refusal);
    }
    assertThat(connect("custom", "acme", file.toString(), "--new-ids").exitCode()).isZero();
    assertThat(connect("custom", "acme", file.toString()).exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redact: [a, b]         | redact: [a]
          redact: b              | hash: [a]
          hash: [a, b]           | redact: [a]
          redact: [b]            | hash: [b]
          redact: [b], hash: [b] | hash: [b]
          redact: [b]            | signature: token, id: id, time: created
          """)
  void aPathIsDroppedOnlyIfItIsNamed(String before, String after, @TempDir Path directory)
      throws IOException {
    String file = directory.resolve("stripe.yaml").toString();
    Files.writeString(Path.of(file), "{" + before + "}");
    connect("custom", "acme", file);
    Path stored = store().file(new ConnectionStore.Key("acme", "custom-stripe"), "yaml");
    String connection = Files.readString(stored);
    Files.writeString(Path.of(file), "{" + after + "}");

    CommandRun refused = connect("custom", "acme", file);
    assertThat(refused.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(refused.err()).contains("--drop 'b'").doesNotContain("--drop 'a'");
    assertThat(connect("custom", "acme", file, "--drop", "a").exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(stored).hasContent(connection);

    assertThat(connect("custom", "acme", file, "--drop", "b").exitCode()).isZero();
    assertThat(Files.readString(stored)).isNotEqualTo(connection);
    assertThat(connect("custom", "acme", file, "--drop", "b").exitCode()).as("again").isZero();
  }

  @Test
  void aHashedPathMayBecomeARedactedOne(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("stripe.yaml"), "hash: [b]");
    connect("custom", "acme", file.toString());
    Files.writeString(file, "redact: [b]");

    assertThat(connect("custom", "acme", file.toString()).exitCode()).isZero();
  }

  @Test
  void anAppReplacesATokenButKeepsTheSecretOfAnEarlierWebhook() throws Exception {
    connect("jira", "acme");
    Files.writeString(
        store().file(KEY, "yaml"),
        "webhook: {secrets: [by-hand]}\napi: {token: old, url: '%s'}"
            .formatted(AppManifest.apiOf(github.url())));

    createApp();

    assertThat(store().webhook(KEY).orElseThrow().secrets()).contains(new Secret("by-hand"));
    ApiConfig.GitHub access = store().read(KEY, "api", ApiConfig.GitHub.class).orElseThrow();
    assertThat(access.appId()).isPresent();
    assertThat(access.token()).isEmpty();
  }

  @Test
  void aStoredDescriptionThatIsNoLongerValidCanBeReplaced(@TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("posthog.yaml"), "redact: ip_or_email");
    connect("custom", "acme", file.toString());
    Path stored = store().file(new ConnectionStore.Key("acme", "custom-posthog"), "yaml");
    Files.writeString(stored, Files.readString(stored).replace("ip_or_email", "ip|email"));
    assertThatThrownBy(() -> ConnectedSecrets.addTo(Map.of(), store()))
        .hasMessageContaining("redact");

    assertThat(connect("custom", "acme", file.toString()).err()).contains("--drop 'ip|email'");
    assertThat(connect("custom", "acme", file.toString(), "--drop", "ip|email").exitCode())
        .isZero();

    assertThat(ConnectedSecrets.addTo(Map.of(), store())).containsKey("acme");
  }

  @Test
  void aBackendGetsACurlLineWithItsToken() {
    assertThat(connect("backend", "acme").out())
        .containsPattern(
            "curl .*/custom-backend/acme -H 'Authorization: Bearer \\p{XDigit}+' --data-binary @");
  }

  @Test
  void aRunAfterARotationPrintsTheNewSecretAndKeepsTheExpiry() throws IOException {
    ConnectionStore.Key key = new ConnectionStore.Key("acme", "jira");
    connect("jira", "acme");
    Files.writeString(
        store().file(key, "yaml"),
        "webhook: {secrets: [fresh], previous: {value: leaked, until: '2027-01-31T18:00:00Z'}}");
    ConnectionStore.Webhook rotated = store().webhook(key).orElseThrow();

    assertThat(connect("jira", "acme").out()).contains("Secret   fresh").doesNotContain("leaked");
    assertThat(store().webhook(key)).hasValue(rotated);
  }

  @Test
  void theLinkToTheNumbersNamesTheOrganisation() {
    for (String console : List.of(NOWHERE, NOWHERE + "/")) {
      assertThat(ConnectSession.pageOf(URI.create(console), "new"))
          .isEqualTo(NOWHERE + "/?org=new");
    }
  }

  @Test
  void eachKindOfServerAndAccountHasItsAddresses() {
    Map.of(
            "https://github.com", "https://api.github.com",
            "https://acme.ghe.com", "https://api.acme.ghe.com",
            "https://git.example.org", "https://git.example.org/api/v3")
        .forEach(
            (server, rest) -> {
              assertThat(AppManifest.apiOf(server)).hasToString(rest);
              assertThat(AppManifest.serverOf(URI.create(rest))).isEqualTo(server);
            });
    AppManifest personal = new AppManifest("https://github.com", "ada", true, NOWHERE);
    assertThat(personal.formUrl("s")).isEqualTo("https://github.com/settings/apps/new?state=s");
    assertThat(personal.json(NOWHERE).toString()).contains("push").doesNotContain("member");
  }

  /**
   * Returns a delivery check that uses the fake API's clock, so that its waits take no real time.
   */
  private DeliveryCheck waiting(GitHubAppApi app, boolean stored) {
    return new DeliveryCheck(app, "URL", ids -> stored, api, line -> {});
  }

  @Test
  void onlyAWorkingGitLabTokenIsStoredAndASecondRunKeepsIt() throws IOException {
    try (GitLabHooks gitlab = new GitLabHooks(api)) {
      environment.put("HOOKLINE_GITLAB_URL", gitlab.url());
      environment.put("HOOKLINE_GITLAB_TOKEN", FakeApiServer.TOKEN);
      assertThat(connect("gitlab", "acme").out()).contains("sees 200 projects");
      environment.put("HOOKLINE_GITLAB_TOKEN", "wrong");
      assertThat(connect("gitlab", "acme").err()).contains("401");
      environment.put("HOOKLINE_GITLAB_URL", NOWHERE);
      assertThat(connect("gitlab", "acme").err()).contains("is connected to " + gitlab.url());
    }
    environment.remove("HOOKLINE_GITLAB_TOKEN");
    assertThat(connect("gitlab", "acme").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(store().file(new ConnectionStore.Key("acme", "gitlab"), "yaml"))
        .content()
        .contains(FakeApiServer.TOKEN);
  }

  /**
   * Creates the App with {@code --code}, as a user does if the command died while the browser was
   * at GitHub.
   */
  private CommandRun createApp() throws Exception {
    try (ManifestServer server = new ManifestServer(manifest, ANY_PORT, code -> code)) {
      String code = confirm(get(server.startUrl()).body()).replaceAll(".*code=|&.*", "");
      return connect("github", "acme", "--server", github.url(), "--url", NOWHERE, "--code", code);
    }
  }

  private CommandRun connect(String... arguments) {
    return CommandRun.of(
        home,
        environment,
        Stream.concat(Stream.of("connect"), Stream.of(arguments)).toArray(String[]::new));
  }

  private CommandRun addSecret(String source, String secret) {
    InputStream stdin = System.in;
    System.setIn(new ByteArrayInputStream((secret + "\n").getBytes(UTF_8)));
    try {
      return connect(source, "acme", "--secret");
    } finally {
      System.setIn(stdin);
    }
  }

  private ConnectionStore store() throws IOException {
    try (Stream<Path> installations = Files.list(home)) {
      return ConnectionStore.in(installations.findFirst().orElseThrow());
    }
  }

  /** Submits the form as a browser does, and returns where GitHub redirects. */
  private static String confirm(String page) throws Exception {
    String action = page.replaceAll("(?s).*action=\"([^\"]*).*", "$1");
    String json = page.replaceAll("(?s).*value=\"([^\"]*).*", "$1").replace("&quot;", "\"");
    return send(HttpRequest.newBuilder(URI.create(action))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(
                HttpRequest.BodyPublishers.ofString("manifest=" + URLEncoder.encode(json, UTF_8))))
        .headers()
        .firstValue("Location")
        .orElseThrow();
  }

  private static HttpResponse<String> get(String url) throws Exception {
    return send(HttpRequest.newBuilder(URI.create(url)));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            request.version(HttpClient.Version.HTTP_1_1).build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
