package dev.hookline.worker.send;

import static dev.hookline.outbox.TestOutbox.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.alerts.DestinationConfig;
import dev.hookline.config.Settings;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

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
                new KafkaDestination(config, access),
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
}
