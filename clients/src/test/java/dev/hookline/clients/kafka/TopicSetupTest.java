package dev.hookline.clients.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.contract.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the bounds of the topic settings that docs/install/kafka.md lists. {@code WebhookLogIT}
 * tests them on a real broker.
 */
class TopicSetupTest {

  private static final String NEVER = Long.toString(Long.MAX_VALUE);

  /** Returns the changes of a topic on a Kafka that refuses nothing. */
  private static Map<String, String> changes(
      Map<String, String> values, int replicas, boolean isEventsTopic, boolean sync) {
    Map<String, String> changes = new TreeMap<>();
    new TopicSettings(values, replicas)
        .requirements(isEventsTopic, Topics.MAX_RECORD_BYTES, sync)
        .forEach(requirement -> changes.putAll(requirement.choices().get(0)));
    return changes;
  }

  private static Map<String, String> corrections(int replicas, String setting, String value) {
    Map<String, String> actual = changes(Map.of(), replicas, false, /* sync= */ true);
    actual.put(setting, value);
    return changes(actual, replicas, /* isEventsTopic= */ false, /* sync= */ true);
  }

  @ParameterizedTest(name = "{0}: {1} becomes {2}")
  @CsvSource({
    "retention.ms, 1000, 604800000",
    "retention.ms, 604800001, 604800001",
    "retention.ms, -1, -1",
    "segment.ms, 604800000, 86400000",
    "segment.ms, 3600000, 3600000",
    "segment.ms, -1, 86400000",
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
  void aTopicWithFewerThanThreeReplicasSyncsEachRecord() {
    assertThat(corrections(1, "flush.messages", NEVER)).isEqualTo(Map.of("flush.messages", "1"));
    assertThat(corrections(2, "flush.messages", NEVER)).isEqualTo(Map.of("flush.messages", "1"));
    assertThat(corrections(3, "flush.messages", NEVER)).isEmpty();
  }

  @Test
  void syncingCanBeTurnedOffAgain() {
    Map<String, String> on = changes(Map.of(), 1, true, /* sync= */ true);
    assertThat(changes(on, 1, true, /* sync= */ false)).isEqualTo(Map.of("flush.messages", NEVER));
  }

  @ParameterizedTest(name = "retention.ms={0} with delete.retention.ms={1} keeps {2} days")
  @CsvSource({
    "1000, 86400000, 7",
    "2592000000, 86400000, 30",
    "604800000, 2592000000, 7",
    "-1, 86400000, 7",
    "-1, 2592000000, 30"
  })
  void theWorkerTakesOverTheRetentionOfTheEventsTopic(String own, String workers, int days) {
    Map<String, String> values =
        new TreeMap<>(Map.of("retention.ms", own, "delete.retention.ms", workers));
    values.putAll(changes(values, 1, /* isEventsTopic= */ true, /* sync= */ true));

    assertThat(new TopicSettings(values, 1).brokerLimits()).isEmpty();
    assertThat(new TopicSettings(values, 1).workerRetention()).contains(Duration.ofDays(days));
  }

  @Test
  void aNewTopicNeedsNoCorrection() {
    Map<String, String> settings = changes(Map.of(), 1, true, /* sync= */ true);
    assertThat(changes(settings, 1, true, /* sync= */ true)).isEmpty();
  }

  /** Redpanda accepts the two settings, but neither uses nor reports them. */
  @ParameterizedTest(name = "{0} replicas with write.caching={1}")
  @CsvSource({
    "3, false, 2, true",
    "3, true, 2, true",
    "5, false, 3, true",
    "1, false, 1, true",
    "1, disabled, 1, true",
    "1, true, 1, false"
  })
  void redpandaIsDurableWithoutKafkasSettings(
      int replicas, String caching, int copies, boolean isDurable) {
    Map<String, String> values = changes(Map.of(), replicas, true, /* sync= */ true);
    values.keySet().removeAll(List.of("min.insync.replicas", "flush.messages"));
    values.put("write.caching", caching);
    TopicSettings settings = new TopicSettings(values, replicas);

    assertThat(settings.minInSyncReplicas()).isEqualTo(copies);
    assertThat(settings.warnings("events")).hasSize(isDurable ? 0 : 1);
    assertThat(changes(values, replicas, true, /* sync= */ true))
        .isEqualTo(isDurable ? Map.of() : Map.of("write.caching", "false"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"segment.ms", "flush.messages", "message.timestamp.before.max.ms"})
  void aSettingThatTheBrokerHasIgnoredIsAWarning(String ignored) {
    Map<String, String> values = changes(Map.of(), 1, true, /* sync= */ true);
    assertThat(new TopicSettings(values, 1).warnings("events")).isEmpty();

    values.remove(ignored);

    assertThat(new TopicSettings(values, 1).warnings("events"))
        .singleElement()
        .asString()
        .contains(ignored);
  }

  @Test
  void onlyTheBrokersRulesExcuseATopicThatIsNotDurable() {
    TopicSettings.Requirement durability =
        new TopicSettings(Map.of(), 1)
            .requirements(true, Topics.MAX_RECORD_BYTES, /* sync= */ true).stream()
                .filter(requirement -> requirement.choices().get(0).containsKey("flush.messages"))
                .findFirst()
                .orElseThrow();

    assertThat(durability.isWaivedBy(new RuntimeException(new PolicyViolationException("no"))))
        .isTrue();
    assertThat(durability.isWaivedBy(new RuntimeException(new TopicAuthorizationException("no"))))
        .isFalse();
  }
}
