package dev.hookline.clients.kafka;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;
import static org.apache.kafka.common.config.TopicConfig.DELETE_RETENTION_MS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.MAX_MESSAGE_BYTES_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_BYTES_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.SEGMENT_MS_CONFIG;

import dev.hookline.contract.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * The settings of a topic, what they guarantee, and how they must change.
 *
 * <p>The events topic has no retention of its own, because the broker cannot know which records are
 * stored. The worker deletes the records instead, and takes their minimum age from {@code
 * delete.retention.ms}, which the broker ignores for a topic without compaction. A longer {@code
 * retention.ms} can thus be moved there in the same request that lifts it.
 *
 * @param values with the broker's defaults; empty for a topic that does not exist yet
 * @param replicas the lowest number of replicas that a partition has
 */
public record TopicSettings(Map<String, String> values, int replicas) {
  private static final String UNLIMITED = "-1";

  /**
   * Only Redpanda reports this setting. It ignores Kafka's durability settings, because it always
   * waits for a majority of the replicas, which sync the record unless this is {@code true}.
   */
  private static final String WRITE_CACHING = "write.caching";

  private static final String POWER_CUT = "a power cut can lose acknowledged events";
  private static final String LATE_REMOVAL =
      "personal data can stay on Kafka's disks for more than a day after its record is deleted";
  private static final String WRONG_CLOCK =
      "Kafka accepts events from a gateway whose clock is days behind";

  private static final String LACKS =
      "%s: the topic %s lacks %s=%d; run 'hookline migrate', which sets it if Kafka allows it, or see docs/install/kafka.md#managed-kafka";
  private static final String NOT_SYNCED =
      "%s: the topic %s may keep a record on one broker alone, and lacks %s; without HOOKLINE_SYNC=false, run 'hookline migrate', or restart the local stack; if Kafka does not allow it, see docs/install/kafka.md#managed-kafka";
  private static final String LIMITED =
      "a long outage of the job can lose acknowledged events: Kafka deletes records of the topic %s by %s, even if they are not stored; run 'hookline migrate', which lifts the limit if Kafka allows it, or see docs/install/kafka.md#retention";

  /**
   * One thing that a topic needs, with the ways to get it, because a managed Kafka may refuse some.
   *
   * @param choices the settings to change, best first; an empty choice changes nothing
   * @param risk what can happen if Kafka refuses all choices; empty if the topic is then unusable
   * @param otherwise the settings to change in that case
   */
  record Requirement(
      List<Map<String, String>> choices, String risk, Map<String, String> otherwise) {
    static Requirement of(List<Map<String, String>> choices) {
      return new Requirement(choices, "", Map.of());
    }

    /**
     * Returns whether the topic may be used without this after the refusal. A missing ACL is no
     * reason to give up durability, because the user can add it.
     */
    boolean isWaivedBy(RuntimeException refusal) {
      return !risk.isEmpty()
          && KafkaErrors.isRefusal(refusal)
          && !(risk.equals(POWER_CUT) && refusal.getCause() instanceof AuthorizationException);
    }

    /** Returns the choices, followed by {@link #otherwise} if the topic is usable with that. */
    List<Map<String, String>> attempts() {
      return risk.isEmpty()
          ? choices
          : Stream.concat(choices.stream(), Stream.of(otherwise)).toList();
    }
  }

  static TopicSettings of(Config config, int replicas) {
    Map<String, String> values = new TreeMap<>();
    config.entries().stream()
        .filter(entry -> entry.value() != null)
        .forEach(entry -> values.put(entry.name(), entry.value()));
    return new TopicSettings(values, replicas);
  }

  /** Returns a line for each guarantee that the events topic lacks with these settings. */
  public List<String> warnings(String topic) {
    List<String> warnings = new ArrayList<>();
    if (!survivesPowerCut()) {
      String setting = isRedpanda() ? WRITE_CACHING + "=false" : "flush.messages=1";
      warnings.add(NOT_SYNCED.formatted(POWER_CUT, topic, setting));
    }
    if (!brokerLimits().isEmpty()) {
      warnings.add(LIMITED.formatted(topic, String.join(" and ", brokerLimits())));
    }
    if (!hasShortSegments()) {
      warnings.add(LACKS.formatted(LATE_REMOVAL, topic, SEGMENT_MS_CONFIG, Topics.SEGMENT_MS));
    }
    if (!limitsTimestamps()) {
      warnings.add(
          LACKS.formatted(
              WRONG_CLOCK,
              topic,
              MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG,
              Topics.TIMESTAMP_BEFORE_MAX_MS));
    }
    return warnings;
  }

  /** Returns how many replicas must have a record before it is acknowledged. */
  int minInSyncReplicas() {
    return isRedpanda()
        ? replicas / 2 + 1
        : Integer.parseInt(values.getOrDefault(MIN_IN_SYNC_REPLICAS_CONFIG, "1"));
  }

  /** Returns whether an acknowledged record is on several brokers, or synced to a disk. */
  public boolean survivesPowerCut() {
    return isReplicated()
        || (isRedpanda()
            ? !"true".equals(values.get(WRITE_CACHING))
            : has(FLUSH_MESSAGES_INTERVAL_CONFIG, messages -> messages == 1));
  }

  /** Returns the settings, as {@code name=value}, by which the broker deletes records itself. */
  public List<String> brokerLimits() {
    return Stream.of(RETENTION_MS_CONFIG, RETENTION_BYTES_CONFIG)
        .filter(name -> has(name, limit -> limit >= 0))
        .map(name -> name + "=" + values.get(name))
        .toList();
  }

  /** Returns the age at which the worker deletes a stored record; empty if the broker does. */
  public Optional<Duration> workerRetention() {
    return has(RETENTION_MS_CONFIG, millis -> millis >= 0)
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(atLeastTheDefault(DELETE_RETENTION_MS_CONFIG)));
  }

  /**
   * Returns what the topic needs. A value that exceeds the need, such as a larger record size, is
   * kept.
   *
   * @param sync whether a record that only one broker has must be synced to its disk
   */
  List<Requirement> requirements(boolean isEventsTopic, int maxRecordBytes, boolean sync) {
    Map<String, String> basics = new TreeMap<>();
    if (!has(MAX_MESSAGE_BYTES_CONFIG, bytes -> bytes >= maxRecordBytes)) {
      basics.put(MAX_MESSAGE_BYTES_CONFIG, Integer.toString(maxRecordBytes));
    }
    if (values
        .getOrDefault(CLEANUP_POLICY_CONFIG, CLEANUP_POLICY_COMPACT)
        .contains(CLEANUP_POLICY_COMPACT)) {
      basics.put(CLEANUP_POLICY_CONFIG, CLEANUP_POLICY_DELETE);
    }
    if (!isEventsTopic) {
      basics.putAll(minimumRetention());
    }
    List<Requirement> all =
        new ArrayList<>(List.of(Requirement.of(List.of(basics)), durability(sync), segmentLimit()));
    if (isEventsTopic) {
      all.addAll(List.of(noTimeLimit(), noSizeLimit(), timestampLimit()));
    }
    return all;
  }

  /**
   * Two replicas sync each record, because with {@code min.insync.replicas=2} Kafka would reject
   * all writes whenever either broker restarts.
   */
  private Requirement durability(boolean sync) {
    if (isReplicated()) {
      return Requirement.of(List.of(Map.of()));
    }
    if (isRedpanda()) {
      return durable(
          List.of(survivesPowerCut() || !sync ? Map.of() : Map.of(WRITE_CACHING, "false")));
    }
    Map<String, String> replicated = Map.of(MIN_IN_SYNC_REPLICAS_CONFIG, "2");
    Map<String, String> synced =
        change(FLUSH_MESSAGES_INTERVAL_CONFIG, Long.toString(sync ? 1 : Long.MAX_VALUE));
    if (values.isEmpty() && replicas < 3) {
      synced.put(MIN_IN_SYNC_REPLICAS_CONFIG, "1"); // whatever the broker's default is
    }
    return durable(
        switch (replicas) {
          case 1 -> List.of(synced);
          case 2 -> List.of(synced, replicated);
          default -> List.of(replicated, synced);
        });
  }

  private static Requirement durable(List<Map<String, String>> choices) {
    return new Requirement(choices, POWER_CUT, Map.of());
  }

  private Requirement segmentLimit() {
    return new Requirement(
        List.of(hasShortSegments() ? Map.of() : change(SEGMENT_MS_CONFIG, "" + Topics.SEGMENT_MS)),
        LATE_REMOVAL,
        Map.of());
  }

  /** A deleted record stays on the disk as long as its segment. */
  private boolean hasShortSegments() {
    return has(SEGMENT_MS_CONFIG, millis -> millis > 0 && millis <= Topics.SEGMENT_MS);
  }

  private Requirement noTimeLimit() {
    List<Map<String, String>> choices = new ArrayList<>();
    long millis = atLeastTheDefault(RETENTION_MS_CONFIG);
    if (!has(RETENTION_MS_CONFIG, limit -> limit < 0)) {
      Map<String, String> moved = change(DELETE_RETENTION_MS_CONFIG, Long.toString(millis));
      moved.put(RETENTION_MS_CONFIG, UNLIMITED);
      choices.add(moved);
    }
    if (choices.isEmpty() || millis == Topics.RETENTION_MS) {
      choices.add(change(RETENTION_MS_CONFIG, UNLIMITED));
    }
    return new Requirement(
        choices,
        "Kafka deletes old events even if the job has not stored them",
        minimumRetention());
  }

  private Requirement noSizeLimit() {
    return new Requirement(
        List.of(change(RETENTION_BYTES_CONFIG, UNLIMITED)),
        "Kafka may delete events of a large backlog that the job has not stored",
        Map.of());
  }

  private Requirement timestampLimit() {
    String name = MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG;
    long limit = Topics.TIMESTAMP_BEFORE_MAX_MS;
    return new Requirement(
        List.of(limitsTimestamps() ? Map.of() : change(name, "" + limit)), WRONG_CLOCK, Map.of());
  }

  private boolean limitsTimestamps() {
    return has(
        MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, millis -> millis <= Topics.TIMESTAMP_BEFORE_MAX_MS);
  }

  private Map<String, String> minimumRetention() {
    return has(RETENTION_MS_CONFIG, millis -> millis < 0 || millis >= Topics.RETENTION_MS)
        ? Map.of()
        : Map.of(RETENTION_MS_CONFIG, Long.toString(Topics.RETENTION_MS));
  }

  /** Kafka lowers {@code min.insync.replicas} to the number of a partition's replicas. */
  private boolean isReplicated() {
    return replicas > 1 && minInSyncReplicas() > 1;
  }

  private boolean isRedpanda() {
    return values.containsKey(WRITE_CACHING);
  }

  private long atLeastTheDefault(String name) {
    return Math.max(Topics.RETENTION_MS, Long.parseLong(values.getOrDefault(name, "0")));
  }

  private boolean has(String name, LongPredicate condition) {
    return values.containsKey(name) && condition.test(Long.parseLong(values.get(name)));
  }

  /** Returns a new map that has the setting, unless the topic has it already. */
  private Map<String, String> change(String name, String value) {
    return new TreeMap<>(value.equals(values.get(name)) ? Map.of() : Map.of(name, value));
  }
}
