package dev.hookline.worker.send;

import static dev.hookline.outbox.TestOutbox.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.alerts.DestinationConfig;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.config.Settings;
import dev.hookline.config.Size;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.MessageState;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaDestinationIT {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.POSTGRES, ServerType.KAFKA);

  private final Map<String, Object> access =
      Map.of("bootstrap.servers", STACK.kafka().bootstrapServers());

  @Test
  void anEventOfTheOutboxReachesKafkaUnchangedAndIsThenDeleted() throws Exception {
    try (Admin kafka = Admin.create(access)) {
      TestOutbox.createTopic(kafka);
    }
    WebhookRecord event = TestOutbox.event("forwarded", "{}".getBytes(UTF_8));
    DestinationConfig config =
        Settings.of(DestinationConfig.class, Map.of("topic", Topics.WEBHOOK_EVENTS));
    try (TestOutbox table = new TestOutbox(STACK.postgres());
        MessageSender sender =
            new MessageSender(
                new DestinationQueue(table.database, Message.EVENTS),
                config,
                new KafkaDestination(config, kafkaConfig("28MiB")),
                (message, outcome) -> {})) {
      table.outbox.insert(List.of(Message.of(event)));
      eventually(
          () -> {
            sender.runOnce();
            assertThat(table.rows("id")).isEmpty();
          });
    }

    assertThat(LastRecord.read(STACK.kafka().bootstrapServers()))
        .isEqualTo(new DecodeResult.Decoded(event));
  }

  /** With 1MiB the producer refuses the event, and with 28MiB the broker does. */
  @ParameterizedTest
  @ValueSource(strings = {"1MiB", "28MiB"})
  void anEventThatIsTooLargeIsKeptAndBlocksNothing(String setting) throws Exception {
    String topic = "small-" + UUID.randomUUID();
    try (Admin kafka = Admin.create(access)) {
      NewTopic small =
          new NewTopic(topic, 1, (short) 1).configs(Map.of("max.message.bytes", "1048576"));
      kafka.createTopics(List.of(small)).all().get();
    }
    DestinationConfig config = Settings.of(DestinationConfig.class, Map.of("topic", topic));
    try (TestOutbox table = new TestOutbox(STACK.postgres());
        MessageSender sender =
            new MessageSender(
                new DestinationQueue(table.database, Message.EVENTS),
                config,
                new KafkaDestination(config, kafkaConfig(setting)),
                (message, outcome) -> {})) {
      table.outbox.insert(
          Stream.of(noise(1 << 20), noise(10), largestThatFits(), noise(20))
              .map(Message::of)
              .toList());
      eventually(
          () -> {
            sender.runOnce();
            assertThat(table.rows("state")).doesNotContain("pending", "sending");
          });

      table.database.update("UPDATE outbox SET created_at = now() - interval '1 year'");
      table.admin.clean();
      assertThat(table.rows("state, octet_length(body)")).containsExactly("failed 1048576");
      table.admin.retry(new OutboxAdmin.Selection(null, null, Message.EVENTS, MessageState.FAILED));
      assertThat(table.rows("state")).containsExactly("pending");
    }
  }

  private static WebhookRecord largestThatFits() {
    RecordLimit limit = new RecordLimit(Size.parse("1MiB"));
    int size = 1 << 20;
    while (!limit.fits(RecordCodec.encode(noise(size)))) {
      size -= 50;
    }
    return noise(size);
  }

  private static WebhookRecord noise(int size) {
    byte[] body = new byte[size];
    new Random(size).nextBytes(body);
    return TestOutbox.event("noise-" + size, body);
  }

  private static KafkaConfig kafkaConfig(String maxRecordSize) {
    return Settings.of(
        KafkaConfig.class,
        Map.of(
            "bootstrapServers", STACK.kafka().bootstrapServers(), "maxRecordSize", maxRecordSize));
  }
}
