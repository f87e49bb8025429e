package dev.hookline.worker;

import static dev.hookline.outbox.TestOutbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.simulator.receiver.Receiver;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.worker.send.LastRecord;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The crash points of the outbox (docs/operate/outbox.md). One worker has a rule and a destination
 * for each point, and each is stopped at its point. Then the worker, PostgreSQL and Kafka get
 * SIGKILL. The next worker has another locale and time zone.
 */
class WorkerCrashIT {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.POSTGRES, ServerType.KAFKA, ServerType.CLICKHOUSE);

  /** The requests that a receiver gets in the end. */
  private static final Map<String, Long> POINTS =
      Map.of(
          "before-insert",
          1L,
          "after-insert",
          1L,
          "before-request",
          1L,
          "before-response",
          2L,
          "before-record",
          2L,
          "after-record",
          1L,
          "postgres-between",
          2L);

  @TempDir private Path directory;
  @AutoClose private final TestOutbox table = new TestOutbox(STACK.postgres());
  @AutoClose private final Receiver receiver = new Receiver();
  private final int port = LoopbackPort.free();
  private final WebhookRecord event = TestOutbox.event("largest", new byte[Topics.MAX_BODY_BYTES]);

  WorkerCrashIT() throws IOException {}

  @Test
  void everyCrashPointGivesOneMessageAndKafkaGetsItsEvent() throws Exception {
    try (Admin kafka =
        Admin.create(Map.of("bootstrap.servers", STACK.kafka().bootstrapServers()))) {
      TestOutbox.createTopic(kafka);
    }
    table.database.update(
        """
        INSERT INTO outbox_disabled_destinations VALUES ('after-insert');
        ALTER TABLE outbox ADD CONSTRAINT no_insert CHECK (destination <> 'before-insert'),
            ADD CONSTRAINT no_record CHECK (destination <> 'before-record' OR state <> 'sent')
        """);
    table.outbox.insert(List.of(Message.of(event)));
    try {
      crash();
    } finally {
      STACK.kafka().kill();
      STACK.postgres().restart();
      STACK.kafka().restart();
      eventually(
          () ->
              table.database.update(
                  "TRUNCATE outbox_disabled_destinations; ALTER TABLE outbox DROP CONSTRAINT no_insert, DROP CONSTRAINT no_record"));
    }
    table.makeDue("sending");
    receiver.respondWith((request, headers) -> 200);
    try (ChildProcess second =
        start(
            receiver.url(),
            "-Duser.language=tr",
            "-Duser.timezone=Asia/Kathmandu",
            "-Dfile.encoding=ISO-8859-9")) {
      eventually(
          () ->
              assertThat(table.rows("state"))
                  .as(second.logTail())
                  .hasSize(POINTS.size())
                  .containsOnly("sent"));
      eventually(
          () ->
              assertThat(get("/metrics"))
                  .contains(
                      "hookline_outbox_rule{rule=\"postgres-between\",state=\"running\"} 1",
                      "hookline_outbox_attempts_total{destination=\"before-response\",result=\"unknown\"} 1",
                      "hookline_outbox_delay_seconds_count{destination=\"before-response\"} 1",
                      "hookline_outbox_pending{destination=\"webhook-events\"} 0",
                      "hookline_outbox_failed{",
                      "hookline_outbox_oldest_pending_seconds{"));
    }
    assertThat(table.rows("id")).hasSize(POINTS.size());
    assertThat(count(receiver.requests())).as("a receiver that ignores ids").isEqualTo(POINTS);
    assertThat(count(receiver.messages()).values())
        .as("a receiver that honours ids")
        .containsOnly(1L);
    assertThat(receiver.requests().stream().map(Receiver.Received::body).distinct())
        .as("the first body stays")
        .hasSize(POINTS.size());
    assertThat(LastRecord.read(STACK.kafka().bootstrapServers()))
        .isEqualTo(new DecodeResult.Decoded(event));
  }

  private void crash() throws IOException {
    CountDownLatch postgresIsDead = new CountDownLatch(1);
    Map<String, CountDownLatch> holds =
        Map.of("/before-response", new CountDownLatch(1), "/postgres-between", postgresIsDead);
    receiver.respondWith(
        (request, headers) -> {
          holds.getOrDefault(request.path(), new CountDownLatch(0)).await();
          return 200;
        });
    STACK.kafka().pause();
    try (ServerSocket nowhere = new ServerSocket(0);
        ChildProcess first = start("http://127.0.0.1:" + nowhere.getLocalPort())) {
      eventually(
          () -> {
            assertThat(Files.readString(first.log())).contains("no_insert", "no_record");
            assertThat(receiver.requests()).hasSize(4);
            assertThat(table.rows("destination, state"))
                .contains(
                    "after-insert pending",
                    "before-request sending",
                    "after-record sent",
                    "webhook-events sending");
          });
      ProcessHandle.of(STACK.postgres().pid())
          .orElseThrow()
          .children()
          .forEach(ProcessHandle::destroyForcibly);
      STACK.postgres().kill();
      postgresIsDead.countDown();
      first.kill();
    }
  }

  private ChildProcess start(String beforeRequest, String... jvm) throws IOException {
    StringBuilder settings =
        new StringBuilder(
            """
        listen: 127.0.0.1:%s
        outbox: {url: "%s"}
        kafka: {bootstrapServers: "%s"}
        clickhouse: {url: "%s", database: default, analystPassword: "%s"}
        flink: http://127.0.0.1:1
        rules: .
        destinations:
        """
                .formatted(
                    port,
                    STACK.postgres().endpoint(),
                    STACK.kafka().bootstrapServers(),
                    STACK.clickHouse().httpUrl(),
                    STACK.clickHouse().analystPassword()));
    for (String point : POINTS.keySet()) {
      settings.append(
          "  %s: {url: '%s/%1$s', network: private, timeout: 1min}\n"
              .formatted(point, point.equals("before-request") ? beforeRequest : receiver.url()));
      Files.writeString(
          directory.resolve(point + ".sql"),
          """
          -- rule: %s
          -- to: %1$s
          -- org: acme
          -- expire: 1h
          -- text: {changing}
          SELECT 'Iı ü' AS subject, {org:String} AS cause, rand64() AS changing
          """
              .formatted(point));
    }
    List<String> command = new ArrayList<>(List.of(Jvm.JAVA.toString(), "-Xmx512m"));
    command.addAll(Jvm.options());
    command.addAll(List.of(jvm));
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            WorkerMain.class.getName(),
            "--config",
            Files.writeString(directory.resolve("worker.yaml"), settings).toString()));
    return ChildProcess.builder("worker", command).log(directory.resolve("worker.log")).start();
  }

  private String get(String path) throws IOException, InterruptedException {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static Map<String, Long> count(List<Receiver.Received> requests) {
    return requests.stream()
        .collect(
            Collectors.groupingBy(request -> request.path().substring(1), Collectors.counting()));
  }
}
