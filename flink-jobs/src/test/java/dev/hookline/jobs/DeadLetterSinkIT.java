package dev.hookline.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.reject.DeadLetterSink;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@SuppressWarnings("try") // Flink declares that closing a writer can throw any exception.
class DeadLetterSinkIT {
  @RegisterExtension static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA);

  private final String servers = STACK.kafka().bootstrapServers();

  @Test
  void aDeadLetterThatTheProducerOrTheBrokerFindsTooLargeIsSkipped() throws Exception {
    try (TestTopic topic = TestTopic.create(servers, Topics.WEBHOOK_EVENTS_DLQ, 1);
        SinkWriter<Reject> writer = writer()) {
      topic.configure("max.message.bytes", "1048576");
      // The broker applies the limit a little later.
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () -> {
                for (int size : List.of(10, 1 << 20, 3 << 20, 20)) {
                  writer.write(reject("" + size, size), null);
                }
                writer.flush(false);
                assertThat(DeadLetterReader.read(servers))
                    .extracting(DeadLetterReader.DeadLetter::key)
                    .endsWith("10", "20");
              });
    }
  }

  @Test
  void anyOtherErrorFailsTheCheckpoint() throws Exception {
    try (TestTopic topic = TestTopic.create(servers, Topics.WEBHOOK_EVENTS_DLQ, 1);
        SinkWriter<Reject> writer = writer()) {
      topic.configure("cleanup.policy", "compact"); // refuses a record without a key
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () ->
                  assertThatIOException()
                      .isThrownBy(
                          () -> {
                            writer.write(reject(null, 10), null);
                            writer.flush(false);
                          }));
    }
  }

  private SinkWriter<Reject> writer() throws Exception {
    Map<String, String> settings = Map.of("bootstrapServers", servers, "maxRecordSize", "2MiB");
    return DeadLetterSink.sink(Settings.of(JobConfig.Kafka.class, settings)).createWriter(null);
  }

  private static Reject reject(String key, int size) {
    byte[] noise = new byte[size];
    new Random(size).nextBytes(noise);
    WireRecord wire = new WireRecord(key == null ? null : key.getBytes(UTF_8), Map.of(), noise);
    return Reject.ofRecord(
        new KafkaRecord("webhook-events", 0, 0, 0, wire), RejectReason.MISSING_HEADER, "");
  }
}
