package dev.hookline.clients.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.contract.Topics;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the bounds of the topic settings that docs/install/servers.md lists. {@code WebhookLogIT}
 * tests them on a real broker.
 */
class TopicSetupTest {

  private static Map<String, String> corrections(int replicas, String setting, String value) {
    Map<String, String> bounds =
        TopicSetup.settings(replicas, Topics.MAX_RECORD_BYTES, /* sync= */ true);
    Map<String, String> actual = new TreeMap<>(bounds);
    actual.put(setting, value);
    return TopicSetup.corrections(actual, bounds);
  }

  @ParameterizedTest(name = "{0}: {1} becomes {2}")
  @CsvSource({
    "retention.ms, 1000, 604800000",
    "retention.ms, 604800001, 604800001",
    "retention.ms, -1, -1",
    "segment.ms, 604800000, 86400000",
    "segment.ms, 3600000, 3600000",
    "max.message.bytes, 1048588, 29360128",
    "max.message.bytes, 31457280, 31457280",
    "cleanup.policy, compact, delete",
    "cleanup.policy, 'compact,delete', delete",
    "cleanup.policy, '', ''"
  })
  void onlyASettingOutOfBoundsIsCorrected(String setting, String value, String corrected) {
    assertThat(corrections(3, setting, value))
        .isEqualTo(value.equals(corrected) ? Map.of() : Map.of(setting, corrected));
  }

  @ParameterizedTest(name = "{0} replicas, min.insync.replicas={1} becomes {2}")
  @CsvSource({"1, 1, 1", "2, 1, 1", "2, 2, 2", "3, 1, 2", "3, 2, 2", "3, 3, 3", "5, 1, 2"})
  void twoOfThreeReplicasMustConfirm(int replicas, String value, String corrected) {
    assertThat(corrections(replicas, "min.insync.replicas", value))
        .isEqualTo(value.equals(corrected) ? Map.of() : Map.of("min.insync.replicas", corrected));
  }

  @Test
  void anInvalidAddressIsNamedWithItsSetting() {
    assertThatThrownBy(() -> TopicSetup.apply("no-port"))
        .hasMessageContainingAll("Kafka at no-port", "Invalid url", "kafka.bootstrapServers");
  }

  @Test
  void onlyATopicWithOneReplicaSyncsEachRecord() {
    String never = Long.toString(Long.MAX_VALUE);
    assertThat(corrections(1, "flush.messages", never)).isEqualTo(Map.of("flush.messages", "1"));
    assertThat(corrections(2, "flush.messages", never)).isEmpty();
  }

  @Test
  void syncingCanBeTurnedOffAgain() {
    Map<String, String> on = TopicSetup.settings(1, Topics.MAX_RECORD_BYTES, /* sync= */ true);
    Map<String, String> off = TopicSetup.settings(1, Topics.MAX_RECORD_BYTES, /* sync= */ false);
    assertThat(TopicSetup.corrections(on, off))
        .isEqualTo(Map.of("flush.messages", Long.toString(Long.MAX_VALUE)));
  }

  @Test
  void aNewTopicNeedsNoCorrection() {
    Map<String, String> settings =
        TopicSetup.settings(1, Topics.MAX_RECORD_BYTES, /* sync= */ true);
    assertThat(TopicSetup.corrections(settings, settings)).isEmpty();
  }
}
