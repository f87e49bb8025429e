package dev.hookline.standalone.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.audit.TopicRetentionTask;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.Installations;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.Size;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.publish.TopicMonitor;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.status.Health;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Hookline's Kafka clients against a broker with SASL, where each user has only the ACLs that
 * docs/install/kafka.md lists.
 */
class SaslKafkaIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required";

  @TempDir private static Path directory;

  private static ChildProcess broker;
  private static String address;

  @BeforeAll
  static void startBrokerWithSaslAndAcls() throws Exception {
    int port = LoopbackPort.free();
    address = "127.0.0.1:" + port;
    Path config = Files.writeString(directory.resolve("server.properties"), settings(port));
    try (ChildProcess format =
        kafka(
            "format",
            "kafka.tools.StorageTool",
            "format",
            "-t",
            "aG9va2xpbmUtc2FzbC10ZQ",
            "-c",
            config.toString())) {
      assertThat(format.awaitExit(TIMEOUT)).isTrue();
      assertThat(format.exitCode()).as(format.logTail()).isZero();
    }
    broker = kafka("broker", "kafka.Kafka", config.toString());
    broker.awaitReady("a response with the password", () -> isUp(as("broker")), TIMEOUT);
    try (Admin admin = Admin.create(as("broker").kafka().clientSettings())) {
      List<AclBinding> rights =
          KafkaRights.fromDocs().values().stream().flatMap(List::stream).toList();
      admin.createAcls(rights).all().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @AfterAll
  static void stop() {
    if (broker != null) {
      broker.close();
    }
  }

  private static String settings(int port) {
    int controller = LoopbackPort.free();
    return """
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@127.0.0.1:%2$d
        listeners=SASL_PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
        advertised.listeners=SASL_PLAINTEXT://127.0.0.1:%1$d
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
        inter.broker.listener.name=SASL_PLAINTEXT
        controller.listener.names=CONTROLLER
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        listener.name.sasl_plaintext.plain.sasl.jaas.config=%3$s username="broker" password="b" \
        user_broker="b" user_gateway="b" user_migrations="b" user_audit="b" \
        user_worker="b" user_stranger="b";
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:broker;User:ANONYMOUS
        log.dirs=%4$s
        message.max.bytes=31457280
        auto.create.topics.enable=false
        offsets.topic.replication.factor=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        log.cleaner.dedupe.buffer.size=2097152
        """
        .formatted(port, controller, LOGIN, directory.resolve("data"));
  }

  private static ChildProcess kafka(String name, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Checkout.lib("kafka") + "/*"));
    command.addAll(List.of(arguments));
    return ChildProcess.builder(name, command).log(directory.resolve(name + ".log")).start();
  }

  private static Installation installation(String file) {
    return Installations.of(Map.of("HOOKLINE_KAFKA", address, "HOOKLINE_KAFKA_PROPERTIES", file));
  }

  private static Installation as(String user) {
    try {
      Path file = directory.resolve(user + ".properties");
      Files.writeString(
          file,
          """
          security.protocol=SASL_PLAINTEXT
          sasl.mechanism=PLAIN
          sasl.jaas.config=%s username="%s" password="b";
          """
              .formatted(LOGIN, user));
      return installation(file.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isUp(Installation installation) {
    return Health.ofKafka(installation.kafka()).isUp();
  }

  @Test
  void aClientWithoutThePasswordCannotConnect() {
    assertThat(isUp(installation(""))).isFalse();
  }

  @Test
  void aMissingAclIsNamedWithItsTopic() {
    assertThatThrownBy(() -> TopicSetup.apply(as("stranger").kafka(), /* sync= */ true))
        .hasMessageContainingAll(
            address, "Create on the topic webhook-events", "add the missing ACL");
  }

  @Test
  void theDocumentedAclsAllowMigratePublishAndAudit() {
    await("the ACLs to be known to the broker")
        .atMost(TIMEOUT)
        .until(() -> TopicSetup.check(as("migrations").kafka(), /* sync= */ true).isEmpty());
    assertThat(TopicSetup.check(as("audit").kafka(), /* sync= */ true))
        .as("the first check has created no topic")
        .hasSize(2)
        .allMatch(problem -> problem.contains("Create on the topic"));
    await("the topics to be made and known to the broker")
        .atMost(TIMEOUT)
        .ignoreExceptions() // such as request timeouts
        .untilAsserted(
            () ->
                assertThat(TopicSetup.apply(as("migrations").kafka(), /* sync= */ true)).isEmpty());
    GatewayConfig.Kafka kafka =
        new GatewayConfig.Kafka(
            address,
            Size.parse("28MiB"),
            Optional.empty(),
            Size.parse("96MiB"),
            as("gateway").kafka().clientProperties());
    KafkaEventPublisher publisher =
        new KafkaEventPublisher(kafka, PublishTimeouts.within(Duration.ofSeconds(8)));
    try (TopicMonitor watch = new TopicMonitor(kafka)) {
      await("a record to be confirmed")
          .atMost(TIMEOUT)
          .until(() -> published(publisher) instanceof PublishOutcome.Confirmed);
      await("the gateway to see the topic")
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(watch.error()).isEmpty());
    } finally {
      publisher.close(Duration.ofSeconds(5));
    }
    try (WebhookLog log = new WebhookLog(as("audit").kafka())) {
      await("the record to be seen")
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(() -> log.lag().records() > 0);
    }
    assertThat(retentionWarning("audit"))
        .as("long before a record expires")
        .contains("Delete on the topic webhook-events", "add the missing ACL");
    assertThat(retentionWarning("worker")).isEmpty();
  }

  /** No record has expired, so the task does not query ClickHouse. */
  private static String retentionWarning(String user) {
    var unused =
        new ClickHouseClient(
            URI.create("http://127.0.0.1:" + LoopbackPort.free()), "nobody", "", "none");
    var task = new TopicRetentionTask(as(user).kafka(), unused, Clock.systemUTC());
    task.runOnce();
    return task.warning();
  }

  private static PublishOutcome published(KafkaEventPublisher publisher) {
    return publisher
        .publish(record(), Duration.ofSeconds(8))
        .orTimeout(30, TimeUnit.SECONDS)
        .join();
  }

  private static WebhookRecord record() {
    byte[] body = "{}".getBytes(UTF_8);
    return new WebhookRecord(
        new EventIdentity("acme", "github", "signed-in"),
        "1",
        "signed-in",
        "ping",
        ContentType.JSON,
        Instant.parse("2026-03-01T10:00:00Z"),
        ContentHash.of(body),
        body);
  }
}
