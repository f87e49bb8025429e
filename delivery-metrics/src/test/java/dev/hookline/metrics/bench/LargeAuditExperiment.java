package dev.hookline.metrics.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.hookline.bench.DeliveryFactory;
import dev.hookline.cli.HooklineMain;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.InstallationMigrator;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.factstore.FactStore;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.supervisor.ServerGroup;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * A manual experiment that the build does not run. It fills Kafka and ClickHouse with small events
 * of 100 repositories. Then it times {@code recover} and {@code audit}, each in a JVM of its own.
 * SQL and a small server stand in for the job, so the job's own replay is not measured.
 *
 * <p>Set {@code -Drecords=10000000} and {@code -Dheap=512m}. With {@code -Dbaseline=DIST}, the
 * audit of that distribution runs too, with a heap of 4 GB.
 */
class LargeAuditExperiment {
  private static final int RECORDS = Integer.getInteger("records", 300_000);
  private static final int PARTITIONS = 6;
  private static final int REPOSITORIES = 100;
  private static final int ROWS_PER_INSERT = 500_000;
  private static final Duration TIMEOUT = Duration.ofHours(3);
  private static final Path ROOT = Checkout.root();
  private static final Path DIST = Checkout.dist();
  private static final Path DIRECTORY = ROOT.resolve("target/large-audit");
  private static final Path INSTALLATION = DIRECTORY.resolve("installation.yaml");
  private static final Instant START = Instant.parse("2026-01-05T00:00:00Z");

  /**
   * The template of an event's body, in which each {@code @} is replaced by the repository's
   * number.
   */
  private static final String BODY =
      """
      {"action":"started","repository":{"id":@,"name":"r@","full_name":"acme/r@"},"sender":{"id":@,"login":"u@","type":"User"}}""";

  private static final String ROWS =
      """
      INSERT INTO normalized_events (org, source, event_type, action, event_id, payload_time, event_time, received_at,
          payload, payload_size, content_hash, topic_id, kafka_partition, kafka_offset, ingest_block, version)
      SELECT 'acme', 'github', 'watch', 'started', left(lower(hex(SHA256(toString(number)))), 36),
          fromUnixTimestamp64Milli(toInt64({start:Int64} + number * 10)) AS time, time, time,
          replaceAll({body:String}, '@', toString(number % {repositories:UInt32} + 1)) AS body,
          length(body), lower(hex(SHA256(body))), {topic_id:String},
          number % {partitions:UInt32}, intDiv(number, {partitions:UInt32}), (SELECT generateUUIDv7()), 1
      FROM numbers({first:UInt64}, {count:UInt64})""";

  private final AtomicLong checkpoints = new AtomicLong();
  private volatile boolean jobRuns;

  @Test
  void recoverAndAuditPassWithASmallHeap() throws Exception {
    FileTree.delete(DIRECTORY);
    HttpServer flink = startFakeFlink();
    ScheduledExecutorService background = Executors.newScheduledThreadPool(2);
    try (ServerGroup servers =
        ServerGroup.builder(DIRECTORY.resolve("servers"), DIST)
            .servers(List.of(ServerType.KAFKA, ServerType.CLICKHOUSE))
            .start()) {
      Installation installation = writeInstallation(servers, flink.getAddress().getPort());
      try (Admin admin = Admin.create(installation.kafka().clientSettings());
          WebhookLog log = new WebhookLog(installation.kafka())) {
        NewTopic topic = new NewTopic(Topics.WEBHOOK_EVENTS, PARTITIONS, (short) 1);
        admin.createTopics(List.of(topic)).all().get();
        produce(installation); // before the migrations make Kafka sync each batch
        InstallationMigrator.apply(installation);
        OffsetRanges offsets = log.now();
        assertThat(offsets.size()).isEqualTo(RECORDS);
        insertRows(installation, offsets.topicId());
        FactStore facts = new FactStore(installation.requireWriter());
        for (Runnable task : List.<Runnable>of(facts::update, () -> commit(admin, offsets))) {
          var unused = background.scheduleWithFixedDelay(task, 0, 1, TimeUnit.SECONDS);
        }
        measure();
      } finally {
        background.shutdownNow();
      }
    } finally {
      flink.stop(0);
      FileTree.delete(DIRECTORY.resolve("servers"));
    }
  }

  /** Times the recovery and then the audit, which needs the objects that the recovery computes. */
  private void measure() throws IOException {
    String heap = System.getProperty("heap", "512m");
    run("recover", "recover", DIST, heap);
    double seconds = run("audit", "audit", DIST, heap);
    String baseline = System.getProperty("baseline");
    if (baseline != null) {
      double baselineSeconds = run("baseline-audit", "audit", Path.of(baseline), "4g");
      System.out.printf("RESULT audit / baseline-audit: %.2f%n", seconds / baselineSeconds);
    }
  }

  private double run(String name, String command, Path dist, String heap) throws IOException {
    Path log = Files.createFile(DIRECTORY.resolve(name + ".log"));
    List<String> commandLine =
        List.of(
            Jvm.JAVA.toString(),
            "-Xms64m",
            "-Xmx" + heap,
            "-XX:+UseSerialGC",
            "-Dhookline.root=" + DIRECTORY,
            "-Djava.io.tmpdir=" + DIRECTORY,
            "-cp",
            dist.resolve("lib/application/standalone") + "/*",
            HooklineMain.class.getName(),
            command,
            "--installation=" + INSTALLATION,
            "--json");
    long start = System.nanoTime();
    try (ChildProcess process = ChildProcess.builder(name, commandLine).log(log).start()) {
      while (!process.awaitExit(Duration.ofSeconds(1))) {
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(TIMEOUT);
        if (Files.readString(log).contains("start it without state")) {
          jobRuns = true;
        }
      }
      assertThat(process.exitCode()).as(process.logTail()).isZero();
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    assertThat(log).content().contains("\"accepted\":" + RECORDS + ",");
    System.out.printf("RESULT %s of %d records, heap %s: %.1f s%n", name, RECORDS, heap, seconds);
    return seconds;
  }

  private static void produce(Installation installation) {
    try (var producer = DeliveryFactory.producer(installation.kafka().bootstrapServers())) {
      for (int number = 0; number < RECORDS; number++) {
        String id = ContentHash.of(Integer.toString(number).getBytes(UTF_8)).substring(0, 36);
        byte[] body =
            BODY.replace("@", Integer.toString(number % REPOSITORIES + 1)).getBytes(UTF_8);
        var record =
            KafkaEventPublisher.kafkaRecord(
                Topics.WEBHOOK_EVENTS,
                new WebhookRecord(
                    new EventIdentity("acme", "github", id),
                    /* hookId= */ "1",
                    /* deliveryId= */ id,
                    "watch",
                    ContentType.JSON,
                    Instant.ofEpochMilli(START.toEpochMilli() + number * 10L),
                    ContentHash.of(body),
                    body));
        var unused =
            producer.send(
                new ProducerRecord<>(
                    record.topic(), number % PARTITIONS, record.key(), body, record.headers()));
      }
    }
  }

  private static void insertRows(Installation installation, String topicId) {
    Sql rows =
        Sql.of(ROWS)
            .bind("start", START.toEpochMilli())
            .bind("body", BODY)
            .bind("repositories", REPOSITORIES)
            .bind("partitions", PARTITIONS)
            .bind("topic_id", topicId);
    for (int first = 0; first < RECORDS; first += ROWS_PER_INSERT) {
      int count = Math.min(ROWS_PER_INSERT, RECORDS - first);
      installation.requireWriter().execute(rows.bind("first", first).bind("count", count));
    }
  }

  private void commit(Admin admin, OffsetRanges offsets) {
    Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
    offsets
        .ranges()
        .forEach(
            (partition, range) ->
                ends.put(
                    new TopicPartition(Topics.WEBHOOK_EVENTS, partition),
                    new OffsetAndMetadata(range.to())));
    if (jobRuns) {
      admin.alterConsumerGroupOffsets(WebhookLog.JOB_GROUP, ends);
    }
  }

  /**
   * Starts a fake Flink REST API, which reports the job as cancelled until the recovery asks to
   * start it.
   */
  private HttpServer startFakeFlink() throws IOException {
    String response =
        """
        {"jobs": [{"jid": "ab", "state": "%s", "start-time": 1}], "counts": {"completed": %d},
         "latest": {"completed": {"id": 1}}}""";
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String body =
              response.formatted(jobRuns ? "RUNNING" : "CANCELED", checkpoints.incrementAndGet());
          exchange.sendResponseHeaders(200, body.length());
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }

  private static Installation writeInstallation(ServerGroup servers, int flinkPort)
      throws IOException {
    Files.writeString(
        INSTALLATION,
        """
        gateway: http://127.0.0.1:1
        admin: http://127.0.0.1:1
        flink: http://127.0.0.1:%d
        kafka: {bootstrapServers: "%s"}
        clickhouse: {url: "%s", analystPassword: "%s", auditorPassword: "%s", jobPassword: "%s",
          migrationPassword: "%s", writerPassword: "%s"}
        """
            .formatted(
                flinkPort,
                servers.kafka().bootstrapServers(),
                servers.clickHouse().httpUrl(),
                servers.clickHouse().analystPassword(),
                servers.password(Password.AUDITOR),
                servers.password(Password.JOB),
                servers.password(Password.MIGRATION),
                servers.clickHouse().writerPassword()));
    return Installation.load(INSTALLATION, Map.of());
  }
}
