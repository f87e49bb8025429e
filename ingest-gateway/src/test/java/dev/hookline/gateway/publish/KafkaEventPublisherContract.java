package dev.hookline.gateway.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.publish.PublishOutcome.Confirmed;
import dev.hookline.gateway.publish.PublishOutcome.Failed;
import dev.hookline.gateway.publish.PublishOutcome.Unknown;
import dev.hookline.gateway.testing.EventsTopic;
import dev.hookline.standalone.servers.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the publisher against a broker, as a process or a container. */
abstract class KafkaEventPublisherContract {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** For tests that do not check timeouts, because the machine may be busy. */
  private static final Duration LONG_REQUEST_TIMEOUT = Duration.ofSeconds(80);

  /** The broker, whose endpoint is a host and a port. */
  protected abstract Server kafka();

  private EventsTopic topic;
  private KafkaEventPublisher publisher;

  @BeforeEach
  void open() {
    topic = new EventsTopic(kafka().endpoint()).create();
    publisher = publisher(kafka().endpoint(), LONG_REQUEST_TIMEOUT);
    awaitConfirmed(publisher);
  }

  /** On a busy machine a new producer may need longer to find the topic than a record waits. */
  private static void awaitConfirmed(KafkaEventPublisher publisher) {
    await("the broker to confirm a record")
        .atMost(Duration.ofMinutes(3))
        .until(
            () -> outcome(publisher.publish(record(new byte[] {3}), TIMEOUT)) instanceof Confirmed);
  }

  @AfterEach
  void close() {
    publisher.close(Duration.ofSeconds(5));
  }

  private static KafkaEventPublisher publisher(String kafka, Duration deadline) {
    return new KafkaEventPublisher(
        Settings.of(GatewayConfig.Kafka.class, Map.of("bootstrapServers", kafka)),
        PublishTimeouts.within(deadline));
  }

  private static WebhookRecord record(byte[] body) {
    String guid = UUID.randomUUID().toString();
    return new WebhookRecord(
        new EventIdentity("publisher", "github", guid),
        "4711",
        guid,
        "push",
        ContentType.JSON,
        Instant.parse("2026-03-01T10:00:00.123Z"),
        ContentHash.of(body),
        body);
  }

  private static PublishOutcome outcome(CompletableFuture<PublishOutcome> published) {
    return published.orTimeout(180, TimeUnit.SECONDS).join();
  }

  @Test
  void aConfirmedRecordIsInTheTopicByteForByteWithItsHeaders() {
    WebhookRecord record = record("{\"a\":\"Größe\"}".getBytes(UTF_8));
    assertThat(outcome(publisher.publish(record, TIMEOUT))).isInstanceOf(Confirmed.class);
    assertThat(topic.records(record.identity().toString())).containsExactly(record);
  }

  /** A broker drops a record only by its producer id, which a replaced cluster issues again. */
  @Test
  void theBrokerKnowsNoProducerIdByWhichItCouldDropARecord() throws Exception {
    Confirmed stored = (Confirmed) outcome(publisher.publish(record(new byte[] {1}), TIMEOUT));
    TopicPartition partition = new TopicPartition(Topics.WEBHOOK_EVENTS, stored.partition());
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka().endpoint()))) {
      var state = admin.describeProducers(List.of(partition)).partitionResult(partition);
      assertThat(state.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).activeProducers()).isEmpty();
    }
  }

  @Test
  void theLargestBodyFitsEvenWhenItCannotBeCompressed() {
    byte[] noise = new byte[Topics.MAX_BODY_BYTES];
    new Random(7).nextBytes(noise);
    WebhookRecord record = record(noise);
    assertThat(outcome(publisher.publish(record, TIMEOUT))).isInstanceOf(Confirmed.class);
    assertThat(topic.records(record.identity().toString())).containsExactly(record);
  }

  @Test
  void aRecordTooLargeForTheProducerIsAFailure() {
    WebhookRecord record = record(new byte[Topics.MAX_RECORD_BYTES]);
    assertThat(outcome(publisher.publish(record, TIMEOUT))).isInstanceOf(Failed.class);
  }

  @Test
  void publishingFailsWithoutABroker() {
    KafkaEventPublisher disconnected = publisher("127.0.0.1:1", Duration.ofSeconds(4));
    try {
      long start = System.nanoTime();
      assertThat(outcome(disconnected.publish(record(new byte[] {1}), TIMEOUT)))
          .isInstanceOf(Failed.class);
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .as("max.block.ms expires before the request's timeout")
          .isLessThan(TIMEOUT);
    } finally {
      disconnected.close(Duration.ofSeconds(1));
    }
  }

  @Test
  void aRecordThatTimesOutInTheQueueIsNotSent() {
    WebhookRecord record = record(new byte[] {1});
    assertThat(outcome(publisher.publish(record, Duration.ZERO))).isInstanceOf(Failed.class);
    assertThat(topic.records(record.identity().toString())).isEmpty();
  }

  @Test
  void aPausedBrokerGivesAnUnknownOutcomeWithoutBlockingTheCaller() {
    KafkaEventPublisher shortTimeout = publisher(kafka().endpoint(), Duration.ofSeconds(4));
    try {
      awaitConfirmed(shortTimeout);
      kafka().pause();
      try {
        CompletableFuture<PublishOutcome> published =
            shortTimeout.publish(record(new byte[] {2}), TIMEOUT);
        assertThat(published).as("publish does not block").isNotDone();
        assertThat(outcome(published)).isInstanceOf(Unknown.class);
      } finally {
        kafka().resume();
      }
      awaitConfirmed(shortTimeout);
    } finally {
      shortTimeout.close(Duration.ofSeconds(1));
    }
  }

  /** A call that waited for the buffer would return with its failure. */
  @Test
  void aFullBufferDoesNotBlockTheCaller() {
    byte[] noise = new byte[60_000];
    new Random(7).nextBytes(noise);
    WebhookRecord record = record(noise);
    kafka().pause();
    try {
      for (int i = 0; i < 2_000; i++) {
        assertThat(publisher.publish(record, Duration.ofSeconds(2))).isNotDone();
      }
      publisher.close(Duration.ZERO);
    } finally {
      kafka().resume();
    }
  }

  /** A paused broker returns no metadata, so a cold producer accepts no record. */
  @Test
  void warmUpFetchesTheMetadataBeforeTheFirstRecord() {
    KafkaEventPublisher warm = publisher(kafka().endpoint(), Duration.ofSeconds(4));
    KafkaEventPublisher cold = publisher(kafka().endpoint(), Duration.ofSeconds(4));
    try {
      assertThat(warm.warmUp(TIMEOUT)).isTrue();
      CompletableFuture<PublishOutcome> published;
      kafka().pause();
      try {
        published = warm.publish(record(new byte[] {1}), TIMEOUT);
        assertThat(outcome(cold.publish(record(new byte[] {1}), TIMEOUT)))
            .as("a cold producer does not accept the record")
            .isInstanceOf(Failed.class);
      } finally {
        kafka().resume();
      }
      assertThat(outcome(published))
          .as("the warm producer accepted the record")
          .isNotInstanceOf(Failed.class);
    } finally {
      warm.close(Duration.ofSeconds(1));
      cold.close(Duration.ofSeconds(1));
    }
  }

  @Test
  void warmUpTimesOutWithoutABroker() {
    KafkaEventPublisher disconnected = publisher("127.0.0.1:1", Duration.ofSeconds(4));
    try {
      assertThat(disconnected.warmUp(Duration.ofMillis(200))).isFalse();
    } finally {
      disconnected.close(Duration.ofSeconds(1));
    }
  }

  @Test
  void reportsAMissingTopicAndTheNewIdOfARecreatedOne() {
    try (TopicMonitor monitor =
        new TopicMonitor(
            Settings.of(
                GatewayConfig.Kafka.class, Map.of("bootstrapServers", kafka().endpoint())))) {
      monitor.awaitFirstCheck(Duration.ofSeconds(20));
      await("the topic's id").atMost(TIMEOUT).until(() -> monitor.logId().isPresent());
      String before = monitor.logId().orElseThrow();
      topic.delete();
      await("the loss to be seen")
          .atMost(TIMEOUT)
          .until(() -> monitor.error().orElse("").contains("hookline migrate"));
      assertThat(monitor.logId()).isEmpty();
      topic.create();
      await("the new topic to be seen").atMost(TIMEOUT).until(() -> monitor.logId().isPresent());
      assertThat(monitor.logId().orElseThrow()).isNotEqualTo(before);
      assertThat(monitor.error()).isEmpty();
    }
  }
}
