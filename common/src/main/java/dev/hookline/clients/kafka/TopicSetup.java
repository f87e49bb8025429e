package dev.hookline.clients.kafka;

import dev.hookline.clients.HooklineException;
import dev.hookline.config.KafkaAccess;
import dev.hookline.contract.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Kafka topics that are missing, and corrects topic settings that Hookline depends on,
 * such as the retention. It never changes the number of partitions, because an event and its
 * duplicate could then land in different partitions and be read out of order.
 */
public final class TopicSetup {

  private static final int REPLICAS = 3;

  private static final List<String> TOPICS =
      List.of(Topics.WEBHOOK_EVENTS, Topics.WEBHOOK_EVENTS_DLQ);

  private static final String TIMESTAMP_LIMIT = TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG;

  private final KafkaConfig kafka;
  private final Admin admin;
  private final boolean sync;
  private final boolean validateOnly;

  private TopicSetup(KafkaConfig kafka, Admin admin, boolean sync, boolean validateOnly) {
    this.kafka = kafka;
    this.admin = admin;
    this.sync = sync;
    this.validateOnly = validateOnly;
  }

  /**
   * Like {@link #apply(KafkaConfig, boolean)} with {@code sync} set, for a running cluster without
   * authentication. Each request may take 60 s.
   */
  public static List<String> apply(String bootstrapServers) {
    KafkaConfig kafka = new KafkaConfig(bootstrapServers, KafkaAccess.NONE);
    Map<String, Object> settings = kafka.clientSettings();
    settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, KafkaConfig.CALL_TIMEOUT_MILLIS);
    return apply(kafka, settings, /* sync= */ true);
  }

  /**
   * Creates the missing topics, and corrects the settings of the existing ones.
   *
   * @param sync whether the broker must fsync each record before acknowledging it; applies only to
   *     a topic with one replica
   * @return one line for each change or warning
   * @throws HooklineException when Kafka does not respond or rejects a request
   */
  public static List<String> apply(KafkaConfig kafka, boolean sync) {
    return apply(kafka, kafka.clientSettings(), sync);
  }

  private static List<String> apply(KafkaConfig kafka, Map<String, Object> settings, boolean sync) {
    try (Admin admin = KafkaErrors.open(kafka.bootstrapServers(), () -> Admin.create(settings))) {
      TopicSetup setup = new TopicSetup(kafka, admin, sync, /* validateOnly= */ false);
      Set<String> existing = setup.await("listing the topics", admin.listTopics().names());
      List<String> report = new ArrayList<>();
      for (String topic : TOPICS) {
        report.addAll(setup.setUp(topic, existing));
      }
      return report;
    }
  }

  /** Returns the problems that would stop {@code apply}, one line each. Changes nothing. */
  public static List<String> check(KafkaConfig kafka, boolean sync) {
    String servers = kafka.bootstrapServers();
    List<String> problems = new ArrayList<>();
    try (Admin admin = KafkaErrors.open(servers, () -> Admin.create(kafka.clientSettings()))) {
      TopicSetup setup = new TopicSetup(kafka, admin, sync, /* validateOnly= */ true);
      Set<String> existing = setup.await("listing the topics", admin.listTopics().names());
      for (String topic : TOPICS) {
        try {
          setup.setUp(topic, existing);
        } catch (HooklineException e) {
          problems.add(e.getMessage());
        }
      }
    } catch (HooklineException e) {
      problems.add(e.getMessage());
    }
    return problems;
  }

  private List<String> setUp(String topic, Set<String> existing) {
    String name = kafka.prefix().orElse("") + topic;
    int maxRecordBytes = (int) kafka.maxRecordSize().bytes();
    if (existing.contains(name)) {
      return correct(name, maxRecordBytes);
    }
    Map<String, String> limit =
        name.equals(kafka.topic())
            ? Map.of(TIMESTAMP_LIMIT, Long.toString(Topics.TIMESTAMP_BEFORE_MAX_MS))
            : Map.of();
    try {
      return create(name, maxRecordBytes, limit).stream().toList();
    } catch (HooklineException e) {
      if (limit.isEmpty() || !isRefusedSetting(e.getCause())) {
        throw e;
      }
      Optional<String> created = create(name, maxRecordBytes, Map.of());
      return Stream.concat(created.stream(), Stream.of(withoutTimestampLimit(e))).toList();
    }
  }

  private static boolean isRefusedSetting(@Nullable Throwable error) {
    return error instanceof PolicyViolationException
        || error instanceof InvalidConfigurationException
        || error instanceof InvalidRequestException;
  }

  /**
   * Returns the warning for a Kafka that refuses to set {@code message.timestamp.before.max.ms}.
   * The refusal is not an error, because a managed Kafka may forbid this setting.
   */
  private String withoutTimestampLimit(HooklineException refusal) {
    return "cannot set %s of topic %s to %d, so it accepts events from a gateway whose clock is days behind: %s"
        .formatted(
            TIMESTAMP_LIMIT, kafka.topic(), Topics.TIMESTAMP_BEFORE_MAX_MS, refusal.getMessage());
  }

  /**
   * Creates a topic with three replicas, or with two or one if Kafka rejects the replication
   * factor. It does not count the brokers itself, because a client does not see a broker that is
   * restarting, and the topic would then get too few replicas.
   *
   * @return a line that describes the new topic; empty when another process has just created the
   *     topic
   */
  private Optional<String> create(String topic, int maxRecordBytes, Map<String, String> further) {
    for (int replicas = REPLICAS; ; replicas--) {
      Map<String, String> settings = settings(replicas, maxRecordBytes, sync);
      settings.putAll(further);
      NewTopic newTopic =
          new NewTopic(topic, Topics.DEFAULT_PARTITIONS, (short) replicas).configs(settings);
      try {
        CreateTopicsOptions options = new CreateTopicsOptions().validateOnly(validateOnly);
        await("Create on the topic " + topic, admin.createTopics(List.of(newTopic), options).all());
        return Optional.of(
            "created topic %s with %d partitions, replication factor %d"
                .formatted(topic, Topics.DEFAULT_PARTITIONS, replicas));
      } catch (HooklineException e) {
        if (e.getCause() instanceof TopicExistsException) {
          return Optional.empty();
        }
        if (replicas == 1 || !(e.getCause() instanceof InvalidReplicationFactorException)) {
          String response = String.valueOf(e.getCause());
          throw response.contains(TopicConfig.MAX_MESSAGE_BYTES_CONFIG) ? withSizeAdvice(e) : e;
        }
      }
    }
  }

  /**
   * Returns the settings of a new topic. {@link #corrections} checks an existing topic against
   * them.
   *
   * <p>With three replicas, {@code min.insync.replicas} is 2. With two replicas it is 1, because
   * otherwise Kafka would reject all writes whenever either broker restarts. With one replica and
   * {@code sync} set, the broker syncs each record to its disk before it acknowledges it.
   */
  static Map<String, String> settings(int replicas, int maxRecordBytes, boolean sync) {
    Map<String, String> settings =
        new TreeMap<>(
            Map.of(
                TopicConfig.RETENTION_MS_CONFIG, Long.toString(Topics.RETENTION_MS),
                TopicConfig.SEGMENT_MS_CONFIG, Long.toString(Topics.SEGMENT_MS),
                TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(maxRecordBytes),
                TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, replicas >= REPLICAS ? "2" : "1"));
    if (replicas == 1) {
      settings.put(
          TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, Long.toString(sync ? 1 : Long.MAX_VALUE));
    }
    return settings;
  }

  /**
   * Finds the settings of an existing topic that must be changed. A value that exceeds the
   * requirement, such as a longer retention, is kept.
   *
   * @param actual the topic's settings, with the broker's defaults
   * @param bounds the required settings, from {@link #settings}
   * @return the new value of each setting that must be changed, by name
   */
  static Map<String, String> corrections(Map<String, String> actual, Map<String, String> bounds) {
    Map<String, String> corrections = new TreeMap<>();
    bounds.forEach(
        (name, bound) -> {
          String value = actual.get(name);
          boolean allowed =
              switch (name) {
                case TopicConfig.CLEANUP_POLICY_CONFIG ->
                    !value.contains(TopicConfig.CLEANUP_POLICY_COMPACT);
                // records outlive their retention by up to one segment
                case TopicConfig.SEGMENT_MS_CONFIG ->
                    Long.parseLong(value) <= Long.parseLong(bound);
                case TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG -> value.equals(bound);
                // -1: records are kept for ever
                case TopicConfig.RETENTION_MS_CONFIG ->
                    value.equals("-1") || Long.parseLong(value) >= Long.parseLong(bound);
                default -> Long.parseLong(value) >= Long.parseLong(bound);
              };
          if (!allowed) {
            corrections.put(name, bound);
          }
        });
    return corrections;
  }

  private List<String> correct(String topic, int maxRecordBytes) {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    Map<String, String> actual = new TreeMap<>();
    await("DescribeConfigs on the topic " + topic, admin.describeConfigs(List.of(resource)).all())
        .get(resource)
        .entries()
        .forEach(entry -> actual.put(entry.name(), entry.value() == null ? "" : entry.value()));
    int replicas =
        await(
                "Describe on the topic " + topic,
                admin.describeTopics(List.of(topic)).allTopicNames())
            .get(topic)
            .partitions()
            .get(0)
            .replicas()
            .size();
    List<String> report = new ArrayList<>();
    Map<String, String> corrections = corrections(actual, settings(replicas, maxRecordBytes, sync));
    try {
      report.addAll(alter(resource, corrections));
    } catch (HooklineException e) {
      throw corrections.containsKey(TopicConfig.MAX_MESSAGE_BYTES_CONFIG) ? withSizeAdvice(e) : e;
    }
    if (topic.equals(kafka.topic())) {
      report.addAll(limitTimestamps(resource, actual.getOrDefault(TIMESTAMP_LIMIT, "")));
    }
    return report;
  }

  /**
   * Lowers an existing topic's {@code message.timestamp.before.max.ms} to 23 hours, unless it is
   * already that low. Returns a line that reports the change or Kafka's refusal, if any.
   */
  private List<String> limitTimestamps(ConfigResource topic, String actual) {
    if (!actual.isEmpty() && Long.parseLong(actual) <= Topics.TIMESTAMP_BEFORE_MAX_MS) {
      return List.of();
    }
    try {
      return alter(topic, Map.of(TIMESTAMP_LIMIT, Long.toString(Topics.TIMESTAMP_BEFORE_MAX_MS)));
    } catch (HooklineException e) {
      return List.of(withoutTimestampLimit(e));
    }
  }

  /** Changes a topic's settings, and returns a line of the report for each change. */
  private List<String> alter(ConfigResource topic, Map<String, String> settings) {
    List<AlterConfigOp> changes = new ArrayList<>();
    List<String> report = new ArrayList<>();
    settings.forEach(
        (name, value) -> {
          changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
          report.add("set " + name + " of topic " + topic.name() + " to " + value);
        });
    if (!changes.isEmpty()) {
      AlterConfigsOptions options = new AlterConfigsOptions().validateOnly(validateOnly);
      await(
          "AlterConfigs " + settings + " on the topic " + topic.name(),
          admin.incrementalAlterConfigs(Map.of(topic, changes), options).all());
    }
    return report;
  }

  private static HooklineException withSizeAdvice(HooklineException e) {
    return HooklineException.error(
        e.getMessage()
            + "; if Kafka allows only smaller records, lower kafka.maxRecordSize (HOOKLINE_KAFKA_MAX_RECORD_SIZE)",
        e);
  }

  private <T> T await(String operation, KafkaFuture<T> future) {
    try {
      // The client's default.api.timeout.ms bounds the wait.
      return future.get();
    } catch (ExecutionException e) {
      throw KafkaErrors.of(kafka.bootstrapServers(), operation, e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted while setting up the topics", e);
    }
  }
}
