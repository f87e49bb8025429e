package dev.hookline.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.config.Secret;
import dev.hookline.contract.Topics;
import dev.hookline.gateway.testing.Admin;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.EventsTopic;
import dev.hookline.gateway.testing.GatewayUnderTest;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.gateway.testing.ProviderClient.Response;
import dev.hookline.server.StartException;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.process.ChildProcess.Signal;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the gateway as a separate process, with a settings file, a heap limit and signals. */
class GatewayProcessIT {

  @RegisterExtension static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA);

  private static final List<String> SMALL_HEAP = List.of("-Xmx512m");
  private static final List<String> QUICK_START =
      List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration IN_FLIGHT_TIMEOUT = Duration.ofSeconds(15);

  /**
   * Attempts at a scenario that must fit into one request timeout, which a slow machine can miss.
   */
  private static final int MAX_ATTEMPTS = 3;

  /** Starts each random word of a stranger. */
  private static final String STRANGE = "zqx";

  /** Headers that the server itself parses. */
  private static final List<String> HTTP_HEADERS =
      List.of(
          "Accept",
          "Accept-Encoding",
          "Content-Length",
          "Cookie",
          "Expect",
          "Forwarded",
          "Range",
          "Transfer-Encoding",
          "Upgrade");

  private static Path directory;

  @BeforeAll
  static void prepare() throws IOException {
    directory = Path.of(System.getProperty("java.io.tmpdir"), "gateway-process");
    Files.createDirectories(directory);
    new EventsTopic(STACK.kafka().bootstrapServers()).create();
  }

  private static Path config(String name, String... more) throws IOException {
    Path file = directory.resolve(name + ".yaml");
    Files.deleteIfExists(directory.resolve(name + ".log"));
    return Files.writeString(
        file,
        """
        listen: 127.0.0.1:0
        admin: 127.0.0.1:0
        kafka: {bootstrapServers: "${KAFKA}"}
        organisations: {acme: {secrets: {github: ["${SECRET}"]}}}
        """
            + String.join("\n", more));
  }

  private static GatewayUnderTest launch(String name, Path config) {
    return launch(name, config, QUICK_START);
  }

  private static GatewayUnderTest launch(String name, Path config, List<String> jvm) {
    return GatewayUnderTest.launch(
        directory,
        name,
        jvm,
        List.of("--config", config.toString()),
        Map.of(
            "KAFKA",
            STACK.kafka().bootstrapServers(),
            "SECRET",
            Configs.SECRET.reveal(),
            "LC_ALL",
            "C.UTF-8"));
  }

  /**
   * Sends 20 nearly incompressible bodies of 25 MiB at once to a 512 MB heap. Some are forms, which
   * need extra memory for decoding. Each gets 202, 408, or 503 with Retry-After. The process
   * survives and accepts the rejected bodies when they are sent again.
   *
   * <p>The gateway discards a rejected body only briefly, then closes the connection. A client that
   * is still sending reads no response, so the test also checks the gateway's metrics.
   */
  @Test
  void twentyBodiesOf25MiBAtOnceDoNotExhaustAHeapOf512MB() throws Exception {
    byte[] json = randomBody("{\"a\":\"", "\"}");
    byte[] form = randomBody("payload=%7B%22a%22%3A%22", "%22%7D");
    try (GatewayUnderTest gateway =
        launch("large-bodies", config("large-bodies", "limits: {requestTimeout: 19s}"), SMALL_HEAP)
            .awaitListening()) {
      ProviderClient sender = new ProviderClient(gateway.port());
      Admin admin = new Admin(gateway.adminPort());
      List<ProviderClient.Request> requests = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        requests.add(
            i % 4 == 3
                ? sender
                    .github("push", form)
                    .header("Content-Type", "application/x-www-form-urlencoded")
                : i % 4 == 2 ? sender.github("push", json).chunked() : sender.github("push", json));
      }
      List<CompletableFuture<Response>> pending =
          requests.stream().map(ProviderClient.Request::sendAsync).toList();
      List<Optional<Response>> responses =
          pending.stream().map(GatewayProcessIT::responseOrClosed).toList();
      List<Response> received = responses.stream().flatMap(Optional::stream).toList();
      assertThat(received).isNotEmpty().allSatisfy(a -> assertThat(a.status()).isIn(202, 503, 408));
      assertThat(received)
          .filteredOn(a -> a.status() == 503)
          .allSatisfy(a -> assertThat(a.retryAfter()).isNotEmpty());
      System.out.println(
          "responses to 20 bodies at once: "
              + received.stream().map(Response::status).sorted().toList()
              + ", closed before one could be read: "
              + (responses.size() - received.size()));
      List<ProviderClient.Request> rejected =
          IntStream.range(0, requests.size())
              .filter(i -> responses.get(i).filter(a -> a.status() == 202).isEmpty())
              .mapToObj(requests::get)
              .toList();
      assertThat(responseCount(admin, 503) + responseCount(admin, 408))
          .as("rejections in the gateway's metrics")
          .isGreaterThanOrEqualTo(rejected.size());
      for (ProviderClient.Request request : rejected.stream().limit(4).toList()) {
        Response again =
            await("a rejected body to be accepted when sent alone")
                .atMost(TIMEOUT)
                .ignoreExceptionsMatching(e -> e.getCause() instanceof IOException)
                .until(request::send, a -> a.status() == 202 || a.status() == 200);
        assertThat(again.identity()).contains(request.get("X-GitHub-Delivery"));
      }
      assertThat(gateway.process().isAlive()).isTrue();
      assertThat(gateway.log()).doesNotContain("OutOfMemoryError").doesNotContain("ERROR");
      await("all memory to be released")
          .atMost(TIMEOUT)
          .until(() -> admin.metric("hookline_gateway_in_flight_bytes", "") == 0);
    }
  }

  /** Returns empty if the connection was closed. Fails on a timeout. */
  private static Optional<Response> responseOrClosed(CompletableFuture<Response> pending) {
    try {
      return Optional.of(pending.orTimeout(150, TimeUnit.SECONDS).join());
    } catch (CompletionException e) {
      assertThat(e.getCause())
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(HttpTimeoutException.class);
      return Optional.empty();
    }
  }

  private static double responseCount(Admin admin, int status) {
    return admin.metric("hookline_gateway_responses_seconds_count", "status=\"" + status + "\"");
  }

  private static byte[] randomBody(String start, String end) {
    byte[] body = new byte[Topics.MAX_BODY_BYTES];
    new Random(42).nextBytes(body);
    for (int i = 0; i < body.length; i++) {
      body[i] = (byte) ('A' + (body[i] & 31));
      if (body[i] > 'Z') {
        body[i] = (byte) ('0' + body[i] - 'Z');
      }
    }
    System.arraycopy(start.getBytes(ISO_8859_1), 0, body, 0, start.length());
    System.arraycopy(end.getBytes(ISO_8859_1), 0, body, body.length - end.length(), end.length());
    return body;
  }

  /**
   * Pauses the broker, sends a delivery and then SIGTERM. The gateway must become unready and
   * refuse new connections. After the broker resumes, the delivery must get 202 and the process
   * must exit.
   *
   * <p>All steps together must fit into the producer's 17 s. A slow machine can miss that, so the
   * scenario is retried with a new gateway and delivery.
   */
  @Test
  void sigtermFinishesInFlightRequestsAndAcceptsNoNewOnes() throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        drain("drain-" + attempt);
        return;
      } catch (AssertionError | ConditionTimeoutException | CompletionException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
        System.out.println("retrying the SIGTERM scenario after " + e);
      }
    }
  }

  private static void drain(String name) throws Exception {
    EventsTopic topic = new EventsTopic(STACK.kafka().bootstrapServers());
    try (GatewayUnderTest gateway =
        launch(name, config(name, "limits: {requestTimeout: 19s}")).awaitListening()) {
      ProviderClient sender = new ProviderClient(gateway.port());
      Admin admin = new Admin(gateway.adminPort());
      await("a first delivery").atMost(TIMEOUT).until(() -> accepted(sender));
      CompletableFuture<Response> inFlight;
      STACK.kafka().pause();
      try {
        inFlight = sender.github("push", "{\"n\":2}").sendAsync();
        await("the delivery to be in flight")
            .atMost(IN_FLIGHT_TIMEOUT)
            .until(() -> admin.metric("hookline_gateway_in_flight_requests", "") == 1);
        gateway.process().signal(Signal.TERM);
        await("the gateway to be unready")
            .atMost(IN_FLIGHT_TIMEOUT)
            .until(() -> admin.get("/readyz").body().contains("stopping"));
        await("new connections to be refused")
            .atMost(IN_FLIGHT_TIMEOUT)
            .until(() -> refusesConnections(gateway.port()));
        assertThat(inFlight).as("still in flight after all of that").isNotDone();
      } finally {
        STACK.kafka().resume();
      }
      Response response = inFlight.orTimeout(150, TimeUnit.SECONDS).join();
      assertThat(response.status()).isEqualTo(202);
      assertThat(gateway.process().awaitExit(TIMEOUT)).isTrue();
      assertThat(topic.records(response.identity())).hasSize(1);
      assertThat(gateway.log()).contains("1 requests in flight").endsWith("stopped\n");
    }
  }

  private static boolean accepted(ProviderClient sender) {
    return sender.github("push", "{\"n\":1}").send().status() == 202;
  }

  private static boolean refusesConnections(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return !socket.isConnected();
    } catch (ConnectException e) {
      return true;
    }
  }

  @Test
  void aStrangerAddsNoEntriesLabelsOrLogLines() throws Exception {
    try (GatewayUnderTest gateway = launch("stranger", config("stranger")).awaitListening()) {
      Admin admin = new Admin(gateway.adminPort());
      await("the gateway to be ready").atMost(TIMEOUT).until(admin::isReady);
      long logLines = gateway.log().lines().count();

      Random random = new Random(1);
      List<String> requests =
          Stream.generate(() -> strangersRequest(random)).limit(10_000).toList();
      requests.parallelStream().forEach(request -> assertRefused(gateway.port(), request));

      String settings = admin.get("/settings").body();
      String metrics = admin.get("/metrics").body();
      assertThat(new ObjectMapper().readTree(settings).findValuesAsText("reason"))
          .containsExactlyInAnyOrder("not-found", "signature-missing", "signature-mismatch");
      assertThat(admin.metric("hookline_gateway_refusals_total", "")).isGreaterThan(3000);
      assertThat(metrics.lines().filter(line -> line.contains("source="))).hasSizeLessThan(50);
      assertThat(settings + metrics + gateway.log()).doesNotContain(STRANGE);
      // Kafka's client may log a few lines meanwhile.
      assertThat(gateway.log().lines().skip(logLines)).hasSizeLessThan(10);
    }
  }

  private static void assertRefused(int port, String request) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      // Reads no further: after a malformed request, the server may reset the connection.
      assertThat(new String(socket.getInputStream().readNBytes(10), ISO_8859_1))
          .as(request)
          .isEqualTo("HTTP/1.1 4");
    } catch (IOException e) {
      throw new AssertionError(request, e);
    }
  }

  /** Returns a request with random parts. Some are not valid HTTP. */
  private static String strangersRequest(Random random) {
    Supplier<String> word = () -> STRANGE + Long.toHexString(random.nextLong());
    Function<List<String>, String> oneOf = values -> values.get(random.nextInt(values.size()));
    String path =
        oneOf.apply(
            List.of(
                "/webhooks/github/acme",
                "/webhooks/github/acme?" + word.get(),
                "/webhooks/github/" + word.get(),
                "/webhooks/custom-" + word.get() + "/acme",
                "/webhooks/" + word.get() + "/" + word.get(),
                "/api/" + word.get() + "/deployments",
                "/webhooks/github/%" + word.get(),
                "/webhooks/../" + word.get() + "%2F%00?%zz",
                "/" + word.get()));
    String header =
        oneOf.apply(
            List.of(
                "X-Hub-Signature-256: sha256=%064x".formatted(random.nextLong()),
                "X-Hub-Signature-256: " + word.get(),
                "Authorization: Bearer " + word.get(),
                "Content-Type: " + word.get() + "; charset=" + word.get(),
                "Host: " + word.get(),
                oneOf.apply(HTTP_HEADERS) + ": " + word.get() + "=\";,%",
                word.get() + ": " + word.get().repeat(random.nextInt(300)),
                word.get() + " \u0001"));
    String method = random.nextInt(20) == 0 ? word.get() : "POST";
    String host = random.nextInt(50) == 0 ? word.get() + ":x:[" : word.get();
    return "%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nX-GitHub-Event: %s\r\n%s\r\nContent-Length: 0\r\n\r\n"
        .formatted(method, path, host, word.get(), header);
  }

  @Test
  void aPortInUsePrintsOneLineAndExitsWith1() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path file = config("port-in-use");
      Files.writeString(
          file,
          Files.readString(file)
              .replace("listen: 127.0.0.1:0", "listen: 127.0.0.1:" + taken.getLocalPort()));
      try (GatewayUnderTest gateway = launch("port-in-use", file)) {
        assertThat(gateway.process().awaitExit(TIMEOUT)).isTrue();
        assertThat(gateway.process().exitCode()).isEqualTo(1);
        assertThat(gateway.log().lines().filter(line -> line.startsWith("hookline gateway: ")))
            .singleElement()
            .asString()
            .contains("listen: cannot listen on 127.0.0.1:" + taken.getLocalPort(), "in use");
        assertThat(gateway.log()).doesNotContain("\tat ");
      }
    }
  }

  @Test
  void anUnknownSettingPrintsOneLineAndExitsWith2() throws Exception {
    try (GatewayUnderTest gateway =
        launch("wrong-key", config("wrong-key", "limits: {requestTimout: 8s}"))) {
      assertThat(gateway.process().awaitExit(TIMEOUT)).isTrue();
      assertThat(gateway.process().exitCode()).isEqualTo(2);
      assertThat(gateway.log().replaceFirst("^Picked up JAVA_TOOL_OPTIONS.*", "").strip())
          .startsWith("hookline gateway: ")
          .contains(".yaml: limits.requestTimout: is unknown; did you mean requestTimeout?")
          .doesNotContain("\n");
    }
  }

  @Test
  void defaultsToTheDemoFileWarnsAboutItsPublicSecretsAndStopsOnSigterm() throws Exception {
    Files.deleteIfExists(directory.resolve("demo.log"));
    try (GatewayUnderTest gateway =
        GatewayUnderTest.launch(
                directory,
                "demo",
                QUICK_START,
                List.of(),
                Map.of(
                    "HOOKLINE_GATEWAY_PORT", "0",
                    "HOOKLINE_ADMIN_PORT", "0",
                    "HOOKLINE_KAFKA", STACK.kafka().bootstrapServers(),
                    "HOOKLINE_REDIS", "redis://127.0.0.1:1"))
            .awaitListening()) {
      assertThat(gateway.log())
          .contains("organisations.acme.secrets.github has the demo's public secret")
          .contains("organisations.acme.secrets.jira has the demo's public secret")
          .doesNotContain("demo-github-secret")
          .doesNotContain("demo-jira-secret");
      ProviderClient sender = new ProviderClient(gateway.port());
      await("a delivery to be accepted without Redis")
          .atMost(TIMEOUT)
          .until(
              () ->
                  sender
                          .github("push", "{}")
                          .signed("X-Hub-Signature-256", new Secret("demo-github-secret"))
                          .send()
                          .status()
                      == 202);

      gateway.process().signal(Signal.TERM);
      assertThat(gateway.process().awaitExit(TIMEOUT)).isTrue();
      assertThat(gateway.log()).contains("requests in flight").endsWith("stopped\n");
    }
  }

  @Test
  void anInvalidKafkaAddressIsAStartFailureThatNamesTheSetting() {
    assertThatThrownBy(() -> Gateway.start(() -> Configs.inMemory("no port"), Clock.systemUTC()))
        .isInstanceOf(StartException.class)
        .hasMessageStartingWith("kafka.bootstrapServers: ");
  }
}
