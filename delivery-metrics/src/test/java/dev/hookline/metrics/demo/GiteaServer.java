package dev.hookline.metrics.demo;

import static dev.hookline.standalone.system.RunningStack.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.security.auth.module.UnixSystem;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.ChildProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A real Gitea on the loopback interface, and a client of its API. */
final class GiteaServer implements AutoCloseable {

  /** The user who works in Gitea, unless a request names another user. */
  static final String AUTHOR = "ada";

  static final String REVIEWER = "bob";

  private static final String SETTINGS =
      """
      [server]
      HTTP_ADDR = 127.0.0.1
      DOMAIN = 127.0.0.1
      HTTP_PORT = %d
      DISABLE_SSH = true
      OFFLINE_MODE = true
      [database]
      DB_TYPE = sqlite3
      SQLITE_JOURNAL_MODE = WAL
      SQLITE_TIMEOUT = 60000
      [security]
      INSTALL_LOCK = true
      ; Each request hashes the password, so the hash is cheap.
      PASSWORD_HASH_ALGO = pbkdf2$100$50
      [queue]
      ; Pushes are processed in order, on any number of cores.
      MAX_WORKERS = 1
      [webhook]
      ALLOWED_HOST_LIST = loopback
      DELIVER_TIMEOUT = 60
      [cron.update_checker]
      ENABLED = false
      """;

  /** The id of the user nobody. Gitea refuses to run as root, so root starts it as this user. */
  private static final int NOBODY = 65_534;

  private static final boolean IS_ROOT = new UnixSystem().getUid() == 0;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String password = UUID.randomUUID().toString();
  private final int port = LoopbackPort.free();
  private final Path directory;
  private final ChildProcess process;

  /**
   * Starts Gitea from a copy in /tmp, because the user nobody may be unable to read the checkout or
   * the cache.
   */
  GiteaServer(Path program, Path log) throws IOException {
    directory = Files.createTempDirectory(Path.of("/tmp"), "hookline-gitea-");
    Path copy = Files.copy(program, directory.resolve("gitea"));
    Path settings = Files.writeString(directory.resolve("app.ini"), SETTINGS.formatted(port));
    if (IS_ROOT) {
      for (Path path : List.of(copy, settings, directory)) {
        Files.setAttribute(path, "unix:uid", NOBODY);
      }
    }
    process =
        ChildProcess.builder("gitea", command("web")).workingDirectory(directory).log(log).start();
  }

  /** Waits for the server, and creates the author and the reviewer as administrators. */
  void createUsers() {
    process.awaitReady("healthy response", this::isHealthy, TIMEOUT);
    for (String user : List.of(AUTHOR, REVIEWER)) {
      List<String> create =
          command(
              "admin",
              "user",
              "create",
              "--admin",
              "--username=" + user,
              "--password=" + password,
              "--email=" + user + "@example.com",
              "--must-change-password=false");
      CommandOutput output = CommandOutput.of(directory, TIMEOUT, create);
      assertThat(output.exitCode()).as(output.text()).isZero();
    }
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  String cloneUrl(String repository) {
    return "http://%s:%s@127.0.0.1:%d/%s.git".formatted(AUTHOR, password, port, repository);
  }

  /** Creates a token of the reviewer that has only these scopes. */
  String token(String... scopes) throws Exception {
    Map<String, ?> token = Map.of("name", scopes[0], "scopes", scopes);
    return request(REVIEWER, "POST", "/users/" + REVIEWER + "/tokens", token).get("sha1").asText();
  }

  JsonNode get(String path) throws Exception {
    return request(AUTHOR, "GET", path, Map.of());
  }

  JsonNode post(String path, Map<String, ?> body) throws Exception {
    return request(AUTHOR, "POST", path, body);
  }

  JsonNode patch(String path, Map<String, ?> body) throws Exception {
    return request(AUTHOR, "PATCH", path, body);
  }

  /** Calls the API, and asserts that the response is a success. */
  JsonNode request(String user, String method, String path, Map<String, ?> body) throws Exception {
    String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url() + "/api/v1" + path))
            .timeout(TIMEOUT)
            .header("Authorization", "Basic " + login)
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(JSON.writeValueAsString(body)))
            .build();
    HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
    assertThat(response.statusCode())
        .as("%s %s: %s", method, path, response.body())
        .isBetween(200, 299);
    return JSON.readTree(response.body());
  }

  @Override
  public void close() throws IOException {
    process.close();
    FileTree.delete(directory);
  }

  private boolean isHealthy() {
    try (InputStream body = URI.create(url() + "/api/healthz").toURL().openStream()) {
      return JSON.readTree(body).path("status").asText().equals("pass");
    } catch (IOException e) {
      return false;
    }
  }

  private List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      // Changing the user clears the parent-death signal, so set it again.
      command.addAll(
          List.of(
              "setpriv",
              "--reuid=" + NOBODY,
              "--regid=" + NOBODY,
              "--clear-groups",
              "--pdeathsig=KILL"));
    }
    command.addAll(List.of("env", "-i", "HOME=" + directory, "PATH=" + System.getenv("PATH")));
    command.addAll(List.of(directory + "/gitea", "--config", directory + "/app.ini"));
    command.addAll(List.of(arguments));
    return command;
  }
}
