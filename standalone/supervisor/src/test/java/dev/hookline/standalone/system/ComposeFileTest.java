package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseVersion;
import dev.hookline.standalone.servers.npm.NpmPackage;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Checks docker-compose.yml and the Dockerfile as far as that is possible without a Docker engine.
 */
class ComposeFileTest {

  private static final Path ROOT = Checkout.root();
  private static final String COMPOSE = text("docker-compose.yml");
  private static final String HOST_PORTS = "deploy/docker/host-ports.yml";
  private static final String DOCKERFILE = text("deploy/docker/Dockerfile");

  private static String text(String file) {
    try {
      return Files.readString(ROOT.resolve(file));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /**
   * docker-compose is downloaded if it is missing. If that fails, the test is skipped, except on
   * Debian 12.
   */
  @Test
  void dockerComposeAcceptsTheFile(@TempDir Path temp) throws Exception {
    Optional<DockerCompose> compose =
        DockerCompose.findOrFetch(DockerCompose.makePasswords(temp.resolve("env")));
    boolean debian = Files.readString(Path.of("/etc/os-release")).contains("=bookworm\n");
    assumeTrue(compose.isPresent() || debian, "docker-compose is not here and cannot be fetched");
    compose.orElseThrow().run(Duration.ofMinutes(2), "config", "--quiet");
  }

  @Test
  void everyRequiredPasswordIsGeneratedOnceAndNoneHasADefault(@TempDir Path temp) throws Exception {
    Path file = Files.writeString(temp.resolve("env"), "HOOKLINE_ANALYST_PASSWORD=mine");
    Map<String, String> first = DockerCompose.makePasswords(file);
    assertThat(first).containsEntry("HOOKLINE_ANALYST_PASSWORD", "mine");
    assertThat(first.values()).doesNotHaveDuplicates();
    // The hash key is not required, because the sources that hash nothing work without it.
    // Nor is the builder's password, which an upgraded installation may lack.
    List<String> optional = List.of("HOOKLINE_HASH_KEY", "HOOKLINE_BUILDER_PASSWORD");
    assertThat(first.keySet()).containsAll(optional);
    assertThat(first.keySet().stream().filter(name -> !optional.contains(name)))
        .containsExactlyInAnyOrderElementsOf(names("\\$\\{(HOOKLINE_\\w+):\\?", COMPOSE));
    assertThat(DockerCompose.makePasswords(file)).isEqualTo(first);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(COMPOSE).doesNotContainPattern("PASSWORD:-[^}]");
  }

  /** Docker builds the services in parallel, so the second build of the same image would fail. */
  @Test
  void noTwoServicesOfAStartBuildOneImage() {
    Map<String, Map<String, Map<String, Object>>> file =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(COMPOSE);
    assertThat(file.get("services").values())
        .filteredOn(service -> service.containsKey("build") && !service.containsKey("profiles"))
        .hasSize(7)
        .extracting(service -> service.get("image"))
        .doesNotHaveDuplicates();
  }

  @Test
  void everyServiceHasAMemoryLimitAndEveryServerAHealthCheck() {
    Map<String, Map<String, Map<String, Object>>> file =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(COMPOSE);
    assertThat(file.get("services").values())
        .allSatisfy(service -> assertThat(service).containsKey("mem_limit"))
        .filteredOn(service -> service.get("restart").equals("unless-stopped"))
        .isNotEmpty()
        .allSatisfy(service -> assertThat(service).containsKey("healthcheck"));
  }

  @Test
  void clickHouseLogsOnlyWarningsAndKeepsOneLogTableForDays() throws Exception {
    String file = "deploy/docker/clickhouse-logs.xml";
    assertThat(COMPOSE).contains("./" + file + ":/etc/clickhouse-server/config.d/");
    Document config =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(ROOT.resolve(file).toFile());
    XPath path = XPathFactory.newInstance().newXPath();
    assertThat(path.evaluate("/clickhouse/logger/level", config)).isEqualTo("warning");
    assertThat(path.evaluate("/clickhouse/text_log/@remove", config)).isEqualTo("1");
    assertThat(path.evaluate("/clickhouse/query_log/ttl", config)).contains("3 DAY");
  }

  @Test
  void clickHouseIsTheNewestKnownSeriesAndSendsNoCrashReports() {
    String file = "deploy/docker/clickhouse-crash-reports.xml";
    assertThat(COMPOSE)
        .contains("clickhouse-server:" + ClickHouseVersion.NEWEST + ".")
        .contains("./" + file + ":/etc/clickhouse-server/config.d/");
    assertThat(text(file)).containsIgnoringWhitespaces("<send_crash_reports><enabled>false<");
  }

  @Test
  void everyPortIsOnLoopback() {
    List<String> ports =
        Pattern.compile("(?m)^ +- \"(.*):\\d+\"$")
            .matcher(COMPOSE)
            .results()
            .map(found -> found.group(1))
            .toList();
    String host = "${HOOKLINE_CONSOLE_HOST:-127.0.0.1}";
    assertThat(COMPOSE).contains("HOOKLINE_CONSOLE_PUBLISHED_ON: \"" + host);
    assertThat(ports)
        .hasSize(6)
        .allMatch(
            port ->
                port.startsWith("127.0.0.1:${HOOKLINE_")
                    || port.startsWith(host + ":${HOOKLINE_CONSOLE_PORT"));
  }

  @Test
  void theExampleOfSettingsNamesEveryVariable() {
    assertThat(names("(?m)^#(HOOKLINE_\\w+)=", text(".env.example")))
        .isEqualTo(names("\\$\\{(HOOKLINE_\\w+)", COMPOSE + text(HOST_PORTS)));
  }

  @Test
  void theWorkerGetsEverySecretOfItsSettings() {
    Map<String, Map<String, Map<String, Map<String, String>>>> file =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(COMPOSE);
    assertThat(file.get("services").get("worker").get("environment").keySet())
        .containsAll(names("(HOOKLINE_\\w+_(SECRET|PASSWORD|AUTH)):", text("conf/worker.yaml")));
  }

  @Test
  void theGatewayReadsTheConnectionsThatCommandsAndWorkerMayWrite() {
    Map<String, Map<String, Map<String, Object>>> file =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(COMPOSE);
    String directory = "/var/lib/hookline/connections";
    Map.of("gateway", ":ro", "worker", "", "hookline", "")
        .forEach(
            (name, mode) -> {
              Map<String, Object> service = file.get("services").get(name);
              assertThat(((Map<?, ?>) service.get("environment")).get("HOOKLINE_CONNECTIONS"))
                  .isEqualTo(directory);
              assertThat((List<?>) service.get("volumes"))
                  .anyMatch(("connections:" + directory + mode)::equals);
            });
  }

  @Test
  void everyServerRequiresTheGeneratedCredentials() {
    JsonNode services = services();
    String directory = "/var/lib/hookline/credentials";
    for (String name :
        List.of(
            "gateway", "console", "worker", "jobmanager", "taskmanager", "kafka", "migrations")) {
      JsonNode service = services.path(name);
      assertThat(service.at("/environment/HOOKLINE_CREDENTIALS").asText())
          .as(name)
          .isEqualTo(directory);
      assertThat(service.path("volumes").toString()).contains("credentials:" + directory + ":ro");
      assertThat(service.path("depends_on").toString())
          .as("%s waits for the credentials", name)
          .containsPattern("\"(setup|migrations)\":..condition.:.service_completed_successfully");
    }
    JsonNode kafka = services.at("/kafka/environment");
    for (String listener : kafka.path("KAFKA_LISTENERS").asText().split(",", -1)) {
      if (!listener.contains("://127.0.0.1:")) {
        assertThat(kafka.path("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP").asText())
            .contains(listener.substring(0, listener.indexOf(':')) + ":SASL_");
      }
    }
    assertThat(services.at("/console/environment/HOOKLINE_CONSOLE_PASSWORD").asText())
        .startsWith("${HOOKLINE_CONSOLE_PASSWORD:?");
  }

  @Test
  void theWorkerBacksUpDailyToAFolderThatItCanSyncAndPrune() {
    JsonNode services = services();
    assertThat(services.at("/worker/environment/HOOKLINE_BACKUP_INTERVAL").asText())
        .isEqualTo("${HOOKLINE_BACKUP_INTERVAL-1d}");
    for (String name : List.of("clickhouse", "worker", "hookline")) {
      assertThat(services.path(name).path("volumes").toString())
          .contains("\"clickhouse-backups:/var/lib/clickhouse/user_files\"");
    }
    for (String user :
        List.of("/worker/user", "/hookline/user", "/gateway/user", "/setup/command/0")) {
      assertThat(services.at(user).asText()).as("ClickHouse's user").isEqualTo("101:101");
    }
  }

  @Test
  void theMigrationHasTheVariablesAndFilesOfEveryProcess() {
    JsonNode services = services();
    JsonNode migrations = services.path("migrations");
    assertThat(migrations.path("command").toString()).contains("\"--settings\",\"/etc/hookline\"");
    List<String> mounts = migrations.path("volumes").valueStream().map(JsonNode::asText).toList();
    for (String name : List.of("gateway", "console", "worker", "jobmanager")) {
      services
          .path(name)
          .path("environment")
          .forEachEntry(
              (variable, value) -> {
                if (variable.startsWith("HOOKLINE_") && !value.asText().endsWith(":-}")) {
                  assertThat(migrations.path("environment").path(variable))
                      .as("%s of %s", variable, name)
                      .isEqualTo(value);
                }
                assertThat(migrations.path("environment").has(variable)).as(variable).isTrue();
              });
      assertThat(services.path(name).path("volumes").valueStream().map(JsonNode::asText))
          .filteredOn(mount -> mount.contains(":/etc/hookline/"))
          .isNotEmpty()
          .isSubsetOf(mounts);
    }
    assertThat(mounts).contains("connections:/var/lib/hookline/connections:ro");
    assertThat(DOCKERFILE).contains("/job/flink-jobs.jar /opt/hookline/job/");
    assertThat(text("deploy/docker/hookline")).contains("-Dhookline.dist=/opt/hookline ");
  }

  private static JsonNode services() {
    Object file = new Yaml(new SafeConstructor(new LoaderOptions())).load(COMPOSE);
    return new ObjectMapper().valueToTree(file).path("services");
  }

  private static Set<String> names(String regex, String text) {
    Set<String> names = new TreeSet<>();
    Pattern.compile(regex).matcher(text).results().forEach(found -> names.add(found.group(1)));
    return names;
  }

  /**
   * Otherwise the container tests would cover different server versions than those that Compose
   * runs.
   */
  @Test
  void theServersAreThoseOfTheTestsOnContainers() throws Exception {
    Properties images = new Properties();
    String resource = "/dev/hookline/testsupport/container/images.properties";
    try (var in = ComposeFileTest.class.getResourceAsStream(resource)) {
      images.load(in);
    }
    assertThat(COMPOSE)
        .contains("image: " + images.getProperty("kafka") + "\n")
        .contains("image: " + images.getProperty("redis") + "\n")
        .contains("image: " + images.getProperty("clickhouse") + "\n");
  }

  @Test
  void theImagesHaveTheVersionsOfTheBuild() {
    String java = pinned("maven.compiler.release");
    assertThat(DOCKERFILE)
        .contains(
            "FROM flink:" + pinned("flink.version") + "-java" + pinned("flink.java.release") + " ")
        .containsPattern("FROM eclipse-temurin:" + java + "\\.");
  }

  @Test
  void theSimulatorsImageHasTheExamplesInItsCache() {
    String directory = NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch().getFileName().toString();
    assertThat(DOCKERFILE)
        .contains("HOOKLINE_CACHE=/opt/hookline/cache\n", "/cache/npm/" + directory);
  }

  private static String pinned(String property) {
    Matcher matcher =
        Pattern.compile("<" + Pattern.quote(property) + ">([^<]+)<").matcher(text("pom.xml"));
    assertThat(matcher.find()).as(property).isTrue();
    return matcher.group(1);
  }
}
