package dev.hookline.jobs.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.KafkaAccess;
import dev.hookline.jobs.TestTopic;
import dev.hookline.jobs.source.TopicInspector.Absent;
import dev.hookline.jobs.source.TopicInspector.OffsetRange;
import dev.hookline.jobs.source.TopicInspector.Present;
import dev.hookline.jobs.source.TopicInspector.Unknown;
import dev.hookline.standalone.servers.Server;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the inspector against a real broker, in a process or a container. */
abstract class KafkaTopicInspectorContract {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Returns the broker; its endpoint is {@code host:port}. */
  protected abstract Server kafka();

  @Test
  void findsTheAgeOfTheOldestRecordBesideAnEmptyPartition() {
    try (TestTopic topic = TestTopic.create(kafka().endpoint(), "aged", 3);
        TopicInspector inspector =
            new KafkaTopicInspector(kafka().endpoint(), KafkaAccess.NONE, "aged")) {
      topic.append(0, 1);
      topic.appendAged(1, Duration.ofDays(5));
      topic.append(1, 1);

      assertThat(((Present) inspector.describe(TIMEOUT)).oldestRecordAge().toDays()).isEqualTo(5);
    }
  }

  @Test
  void describesIdAndOffsets() {
    try (TestTopic topic = TestTopic.create(kafka().endpoint(), "seen", 2);
        TopicInspector inspector =
            new KafkaTopicInspector(kafka().endpoint(), KafkaAccess.NONE, "seen")) {
      topic.append(1, 5);
      topic.deleteBefore(1, 2);
      Present present = (Present) inspector.describe(TIMEOUT);
      assertThat(((Present) inspector.describeThroughReplicas(TIMEOUT)).partitions())
          .isEqualTo(present.partitions());
      assertThat(present.id()).isEqualTo(topic.id());
      assertThat(present.partitions())
          .isEqualTo(Map.of(0, new OffsetRange(0, 0), 1, new OffsetRange(2, 5)));
      assertThat(((Present) inspector.describeId(TIMEOUT)).id()).isEqualTo(topic.id());
    }
  }

  @Test
  void distinguishesAMissingTopicFromAnUnreachableBroker() {
    try (TopicInspector inspector =
        new KafkaTopicInspector(kafka().endpoint(), KafkaAccess.NONE, "nowhere")) {
      assertThat(inspector.describe(TIMEOUT)).isInstanceOf(Absent.class);
      assertThat(inspector.describeId(TIMEOUT)).isInstanceOf(Absent.class);
    }
    try (TopicInspector inspector =
        new KafkaTopicInspector("127.0.0.1:1", KafkaAccess.NONE, "nowhere")) {
      assertThat(inspector.describeId(Duration.ofMillis(300))).isInstanceOf(Unknown.class);
    }
  }
}
