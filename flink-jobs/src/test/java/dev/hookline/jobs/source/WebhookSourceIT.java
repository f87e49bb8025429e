package dev.hookline.jobs.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.contract.Topics;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.TestEvent;
import dev.hookline.jobs.TestTopic;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.metrics.groups.SourceReaderMetricGroup;
import org.apache.flink.metrics.groups.UnregisteredMetricsGroup;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.util.SimpleUserCodeClassLoader;
import org.apache.flink.util.UserCodeClassLoader;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

class WebhookSourceIT {
  @RegisterExtension static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA);

  /** {@link TopicGuard} checks the offsets only at a start. Later, only the reader sees a gap. */
  @Test
  @SuppressWarnings("try") // the reader's close() throws Exception
  void aReaderFailsIfRetentionHasDeletedItsNextRecord() throws Exception {
    String servers = STACK.kafka().bootstrapServers();
    JobConfig.Kafka settings =
        Settings.of(JobConfig.Kafka.class, Map.of("bootstrapServers", servers));
    try (TestTopic topic = TestTopic.create(servers, Topics.WEBHOOK_EVENTS, 1);
        var reader = WebhookSource.of(settings).createReader(new OnlySubtask())) {
      topic.append(0, 3);
      topic.deleteBefore(0, 3);

      reader.addSplits(
          List.of(new KafkaPartitionSplit(new TopicPartition(Topics.WEBHOOK_EVENTS, 0), 1)));

      await()
          .pollInSameThread()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> reader.pollNext(null))
                      .hasRootCauseInstanceOf(OffsetOutOfRangeException.class));
    }
  }

  @Test
  @Timeout(120)
  @SuppressWarnings("try") // the iterator's close() throws Exception
  void theWatermarkFollowsTheSlowestPartitionAlthoughASubtaskHasNone() throws Exception {
    String servers = STACK.kafka().bootstrapServers();
    JobConfig.Kafka settings =
        Settings.of(JobConfig.Kafka.class, Map.of("bootstrapServers", servers));
    Instant old = TestEvent.TIME.minus(Duration.ofDays(30));
    StreamExecutionEnvironment env = StreamExecutionEnvironment.createLocalEnvironment(3);
    try (TestTopic topic = TestTopic.create(servers, Topics.WEBHOOK_EVENTS, 2)) {
      topic.append(0, TestEvent.event("new").kafkaRecord());
      topic.append(1, TestEvent.event("old").received(old).kafkaRecord());
      var strategy = ReceivedAtWatermarks.strategy(Duration.ofSeconds(2));

      try (var watermarks =
          env.fromSource(WebhookSource.of(settings), strategy, "source")
              .transform("watermarks", Types.LONG, new EmitWatermarks())
              .setParallelism(1)
              .executeAndCollect()) {
        assertThat(watermarks.next())
            .isEqualTo(old.minus(ReceivedAtWatermarks.OUT_OF_ORDERNESS).toEpochMilli() - 1);
      }
    }
  }

  private static final class EmitWatermarks extends AbstractStreamOperator<Long>
      implements OneInputStreamOperator<KafkaRecord, Long> {
    private static final long serialVersionUID = 1L;

    @Override
    public void processElement(StreamRecord<KafkaRecord> record) {}

    @Override
    public void processWatermark(Watermark watermark) {
      output.collect(new StreamRecord<>(watermark.getTimestamp()));
    }
  }

  private static final class OnlySubtask implements SourceReaderContext {
    @Override
    public SourceReaderMetricGroup metricGroup() {
      return UnregisteredMetricsGroup.createSourceReaderMetricGroup();
    }

    @Override
    public Configuration getConfiguration() {
      return new Configuration();
    }

    @Override
    public String getLocalHostName() {
      return "localhost";
    }

    @Override
    public int getIndexOfSubtask() {
      return 0;
    }

    @Override
    public void sendSplitRequest() {}

    @Override
    public void sendSourceEventToCoordinator(SourceEvent event) {}

    @Override
    public UserCodeClassLoader getUserCodeClassLoader() {
      return SimpleUserCodeClassLoader.create(getClass().getClassLoader());
    }
  }
}
