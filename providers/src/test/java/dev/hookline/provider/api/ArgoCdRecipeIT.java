package dev.hookline.provider.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.model.DeploymentReport;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the recipe of docs/connect/api.md in Argo CD's notification engine, without a cluster. */
class ArgoCdRecipeIT {
  private static final String SHA = "3f9c2ab0".repeat(5);
  private static final String APPLICATION =
      """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: orders}
      status:
        health: {status: Healthy}
        operationState:
          operation: {sync: {}}
          phase: Succeeded
          startedAt: "2026-03-02T10:00:00Z"
          finishedAt: "2026-03-02T10:01:00Z"
          syncResult: {REVISIONS}
      """;
  private static final String SECRET =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: argocd-notifications-secret}
      data: {hookline-token: dG9rZW4=}
      """;
  private static final String CONFIG_MAP =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: argocd-notifications-cm}
      data:
      """;

  private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
  @TempDir private Path directory;
  private HttpServer server;

  @BeforeAll
  static void requireArgoCd() {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":", -1))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "argocd"))),
        "argocd is not on the PATH");
  }

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/api/my-company/deployments", this::receive);
    server.start();
    String page = Files.readString(Checkout.root().resolve("docs/connect/api.md"));
    int start = page.indexOf("service.webhook.hookline");
    String recipe = page.substring(start, page.indexOf("```", start));
    Files.writeString(
        directory.resolve("config.yaml"),
        CONFIG_MAP + recipe.replace("https://your-host", url()).indent(2));
    Files.writeString(directory.resolve("secret.yaml"), SECRET);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          revision: SHA                         | SHA | ''
          revision: 1.4.0                       | ''  | 1.4.0
          revision: "", revisions: [1.4.0, SHA] | SHA | 1.4.0
          revisions: [SHA, 1.4.0, ""]           | SHA | 1.4.0
          revision: ""                          | ''  | ''
          """)
  void reportsASync(String revisions, String commit, String version) throws Exception {
    String application = APPLICATION.replace("REVISIONS", revisions.replace("SHA", SHA));
    String output = argocd("template notify hookline app.yaml --recipient hookline", application);

    assertThat(deliveries).as(output).hasSize(1);
    Delivery delivery = deliveries.get(0);
    assertThat(new ApiProvider().verifySignature(delivery, List.of(new Secret("token")))).isTrue();
    assertThat(new ApiProvider().validateBody(delivery, ContentType.JSON)).isEmpty();
    assertThat(
            (DeploymentReport)
                Bodies.normalize("api", "deployment", delivery.body()).objects().get(0))
        .extracting(
            DeploymentReport::service, DeploymentReport::commit, DeploymentReport::deployedVersion)
        .containsExactly("orders", commit.replace("SHA", SHA), version);
  }

  @ParameterizedTest
  @CsvSource({
    "Healthy, Healthy, true",
    "Healthy, Degraded, false",
    "Succeeded, Failed, false",
    "sync: {}, sync: {dryRun: true}, false",
    "operationState, neverSynced, false"
  })
  void triggersOnlyForAHealthySync(String text, String replacement, String fires) throws Exception {
    String output =
        argocd("trigger run on-hookline app.yaml", APPLICATION.replace(text, replacement));

    assertThat(output).doesNotContain("failed to execute").containsPattern(" {2}" + fires + "\\n");
  }

  private String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void receive(HttpExchange exchange) throws IOException {
    deliveries.add(
        new Delivery(
            "my-company",
            "api",
            name -> Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)),
            exchange.getRequestBody().readAllBytes(),
            Bodies.RECEIVED,
            "deployment"));
    exchange.sendResponseHeaders(202, -1);
    exchange.close();
  }

  private String argocd(String arguments, String application) throws Exception {
    Files.writeString(directory.resolve("app.yaml"), application);
    Path output = directory.resolve("output");
    String command =
        "argocd admin notifications %s --config-map config.yaml --secret secret.yaml --kubeconfig /dev/null --server %s"
            .formatted(arguments, url());
    Process process =
        new ProcessBuilder(command.split(" ", -1))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("argocd has ended").isTrue();
      return Files.readString(output, UTF_8);
    } finally {
      process.destroyForcibly();
    }
  }
}
