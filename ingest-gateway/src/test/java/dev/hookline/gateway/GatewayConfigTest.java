package dev.hookline.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.ConfigurationPage;
import dev.hookline.config.KafkaAccess;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.config.Size;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayConfigTest {

  private static final String KAFKA = "kafka: {bootstrapServers: k:9092}\n";
  private static final String ORGS = "organisations: {acme: {secrets: {github: [s3cr3t]}}}\n";

  @TempDir private Path directory;

  private GatewayConfig load(String yaml) throws IOException {
    Path file = Files.writeString(directory.resolve("gateway.yaml"), yaml);
    return Settings.load(file, GatewayConfig.class, Map.of());
  }

  @Test
  void aPublicSecretNeedsDemoToBeTrue() throws IOException {
    String yaml = KAFKA + "organisations: {my: {secrets: {github: [own, demo-jira-secret]}}}\n";
    for (String demo : List.of("", "demo: false\n")) {
      assertThatThrownBy(() -> load(demo + yaml))
          .hasMessageContainingAll("organisations.my.secrets.github", "openssl rand", "demo: true");
    }
    assertThatThrownBy(() -> load("demo: maybe\n" + yaml)).hasMessageContaining("true or false");
    assertThat(load("demo: true\n" + yaml).organisations()).containsKey("my");
  }

  @Test
  void everySettingIsRead() throws IOException {
    GatewayConfig config =
        load(
            """
            listen: 0.0.0.0:80
            admin: 127.0.0.2:0
            allowedHosts: [admin.example.org]
            demo: true
            kafka: {bootstrapServers: "a:1,b:2", buffer: 64MiB}
            redis: {url: "rediss://r:6380/2", timeout: 50ms, user: gateway, password: "a@b:c/%"}
            limits: {maxInFlightBytes: 1GiB, maxInFlightRequests: 7, requestTimeout: 9s}
            organisations:
              acme:
                secrets: {github: [one, two], jira: [3]}
                rateLimit: {perSecond: 0.5, burst: 10}
            """);
    assertThat(config)
        .isEqualTo(
            new GatewayConfig(
                InetSocketAddress.createUnresolved("0.0.0.0", 80),
                InetSocketAddress.createUnresolved("127.0.0.2", 0),
                List.of("admin.example.org"),
                true,
                GatewayConfig.Durability.KAFKA,
                OutboxConfig.NONE,
                new GatewayConfig.Kafka(
                    "a:1,b:2",
                    Size.parse("28MiB"),
                    Optional.empty(),
                    Size.parse("64MiB"),
                    KafkaAccess.NONE),
                Optional.of(
                    new GatewayConfig.Redis(
                        URI.create("rediss://r:6380/2"),
                        Duration.ofMillis(50),
                        Optional.of("gateway"),
                        Optional.of(new Secret("a@b:c/%")))),
                new GatewayConfig.Limits(Size.parse("1GiB"), 7, Duration.ofSeconds(9)),
                Map.of(
                    "acme",
                    new OrganisationConfig(
                        Map.of(
                            "github",
                            WebhookSecret.listOf(new Secret("one"), new Secret("two")),
                            "jira",
                            WebhookSecret.listOf(new Secret("3"))),
                        Optional.of(new OrganisationConfig.RateLimit(0.5, 10))))));
    assertThat(config.toString()).contains("acme", "rediss://r:6380").doesNotContain("a@b", "one");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          admin: 0.0.0.0:8080                              | admin: has the same port as 'listen'
          redis: {url: 'http://r:6379'}                    | redis.url: must be redis://host:port or
          redis: {url: 'redis://r'}                        | redis.url: must be redis://host:port or
          redis: {url: 'redis://u:s3cr3t@r:6379'}          | redis.url: holds a user or password; move them
          redis: {url: 'redis://r:6379', user: u}          | redis.password: is missing, and 'user' is set
          organisations: {}                                | organisations: has 0 entries; must have at least 1
          organisations: {Acme: {secrets: {github: [s]}}}  | organisations.Acme: must be renamed: 1 to 64
          organisations: {acme: {}}                        | organisations.acme.secrets: has 0 entries
          organisations: {acme: {secrets: {gopher: [s]}}}  | organisations.acme.secrets.gopher: is unknown; known: g
          organisations: {acme: {secrets: {github: []}}}   | organisations.acme.secrets.github: must hold 1 to 250
          organisations: {acme: {secrets: {github: ['']}}} | organisations.acme.secrets.github[0]: is missing
          """)
  void rejectsInvalidSettingsWithTheirPathAndAFix(String line, String message) {
    String yaml = line + "\n" + KAFKA + (line.startsWith("organisations") ? "" : ORGS);
    assertThatThrownBy(() -> load(yaml))
        .isInstanceOf(SettingException.class)
        .hasMessageStartingWith(directory.resolve("gateway.yaml") + ": " + message)
        .hasMessageNotContaining("s3cr3t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          github: [{value: s3cr3t, until: soon}]             | github[0].until: must be a time such as
          github: [{value: s3cr3t, name: s3cr3t}]            | github[0].name: is the secret itself
          github: [{value: a, name: n}, {value: b, name: n}] | github[1].name: is used twice
          github: [{s3cr3t}]                                 | github[0]: must be one value in quotes
          github:s3cr3t                                      | github…: is unknown
          """)
  void rejectsAnInvalidSecretWithoutShowingIt(String secrets, String message) {
    assertThatThrownBy(() -> load(KAFKA + ORGS.replace("github: [s3cr3t]", secrets)))
        .hasMessageContaining(message)
        .hasMessageNotContaining("s3cr3t");
  }

  @Test
  void loadsTheDemoFile() {
    Path file = Checkout.root().resolve("conf/demo.yaml");
    GatewayConfig config =
        Settings.load(file, GatewayConfig.class, Map.of("HOOKLINE_REDIS_PASSWORD", "unused"));
    assertThat(config.listen()).isEqualTo(InetSocketAddress.createUnresolved("127.0.0.1", 8080));
    assertThat(config.redis()).as("without a URL").isEmpty();
    assertThat(
            Settings.load(file, GatewayConfig.class, Map.of("HOOKLINE_REDIS", "redis://r:1"))
                .redis())
        .isPresent();
    OrganisationConfig acme = config.organisations().get("acme");
    assertThat(acme.secrets("github", Instant.EPOCH))
        .containsExactly(new Secret("demo-github-secret"));
    assertThat(acme.secrets("jira", Instant.EPOCH)).containsExactly(new Secret("demo-jira-secret"));
  }

  @Test
  void theReferenceListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("Gateway", GatewayConfig.class);
  }
}
