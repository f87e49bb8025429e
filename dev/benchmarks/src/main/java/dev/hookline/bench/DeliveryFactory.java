package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.send.GitHubExample;
import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.standalone.traffic.GitHubExampleReader;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates benchmark deliveries from GitHub's public example payloads, with their dates changed to
 * yesterday. Each delivery gets a new id, so none is a duplicate.
 */
public final class DeliveryFactory {
  private static final int NEAREST_EXAMPLES = 16;
  private final List<Body> bodies;

  /** An example payload, with its event type and content hash. */
  public record Body(String eventType, byte[] bytes, String contentHash) {}

  private DeliveryFactory(List<Body> bodies) {
    this.bodies = bodies;
  }

  /** Returns a factory that uses the 16 example payloads whose size is closest to {@code bytes}. */
  public static DeliveryFactory near(int bytes) {
    return new DeliveryFactory(
        examples().stream()
            .sorted(Comparator.comparingInt(body -> Math.abs(body.bytes.length - bytes)))
            .limit(NEAREST_EXAMPLES)
            .toList());
  }

  /**
   * Returns a factory that uses all examples, and repeats the smaller ones until the average body
   * size has dropped to {@code bytes}.
   */
  public static DeliveryFactory averaging(int bytes) {
    List<Body> bodies = new ArrayList<>(examples());
    DeliveryFactory deliveries = new DeliveryFactory(bodies);
    for (int i = 0; deliveries.averageBytes() > bytes; i++) {
      if (bodies.get(i).bytes.length < bytes) {
        bodies.add(bodies.get(i));
      }
    }
    Collections.shuffle(bodies, new Random(1));
    return deliveries;
  }

  private static List<Body> examples() {
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    return GitHubExampleReader.readAll().stream()
        .map(example -> movedTo(yesterday, example))
        .toList();
  }

  private static Body movedTo(Instant time, GitHubExample example) {
    byte[] bytes =
        example
            .json()
            .replaceAll("\\d{4}-\\d\\d-\\d\\dT", LocalDate.ofInstant(time, ZoneOffset.UTC) + "T")
            .replaceAll("_at\":\\d{10}", "_at\":" + time.getEpochSecond())
            .getBytes(UTF_8);
    return new Body(example.eventType(), bytes, ContentHash.of(bytes));
  }

  public List<Body> bodies() {
    return bodies;
  }

  public double averageBytes() {
    return bodies.stream().mapToInt(body -> body.bytes.length).average().orElseThrow();
  }

  /**
   * Returns a Kafka record as the gateway would write it. {@code number} selects the example
   * payload.
   */
  public ProducerRecord<byte[], byte[]> record(int number) {
    Body body = bodies.get(number % bodies.size());
    // UUID.randomUUID would add the cost of a secure generator to the baseline.
    Random random = ThreadLocalRandom.current();
    String id = new UUID(random.nextLong(), random.nextLong()).toString();
    return KafkaEventPublisher.kafkaRecord(
        Topics.WEBHOOK_EVENTS,
        new WebhookRecord(
            new EventIdentity(WebhookSender.ORG, "github", id),
            /* hookId= */ "1",
            /* deliveryId= */ id,
            body.eventType,
            ContentType.JSON,
            Instant.now().truncatedTo(ChronoUnit.MILLIS),
            body.contentHash,
            body.bytes));
  }

  /** Returns the record of a new event of 500 bytes from a custom source. */
  public static ProducerRecord<byte[], byte[]> smallRecord() {
    String id = SmallEventFactory.id();
    byte[] body = SmallEventFactory.body(id, 500);
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    return KafkaEventPublisher.kafkaRecord(
        Topics.WEBHOOK_EVENTS,
        new WebhookRecord(
            new EventIdentity(WebhookSender.ORG, "custom-backend", id),
            "",
            "",
            "paid",
            ContentType.JSON,
            now,
            ContentHash.of(body),
            body,
            Optional.of(now),
            /* retriesDiffer= */ false,
            /* batchPosition= */ 0));
  }

  /** Creates a producer with the gateway's settings, but with longer timeouts. */
  public static KafkaProducer<byte[], byte[]> producer(String bootstrapServers) {
    Map<String, Object> settings =
        KafkaEventPublisher.settings(
            Settings.of(GatewayConfig.Kafka.class, Map.of("bootstrapServers", bootstrapServers)),
            PublishTimeouts.within(Duration.ofMinutes(2)));
    settings.remove(ProducerConfig.MAX_BLOCK_MS_CONFIG);
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }
}
