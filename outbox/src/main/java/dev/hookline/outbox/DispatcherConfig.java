package dev.hookline.outbox;

import dev.hookline.contract.Topics;
import dev.hookline.contract.settings.KafkaAccess;
import dev.hookline.contract.settings.Setting;
import dev.hookline.contract.settings.SettingException;
import dev.hookline.contract.settings.Settings;
import dev.hookline.outbox.rule.BodyTemplate;
import dev.hookline.outbox.send.TargetConfig;
import dev.hookline.outbox.table.Message;
import dev.hookline.outbox.table.OutboxConfig;
import dev.hookline.schema.AnalystConfig;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;

/**
 * The dispatcher's settings, described in docs/configuration.md.
 *
 * @param listen address for health, metrics and the console
 * @param flink the JobManager's REST API
 * @param rules their folder; in the file, relative to that file
 * @param interval between two runs of the rules
 * @param targets by the name that rules use
 */
public record DispatcherConfig(
    @Setting("127.0.0.1:8084") InetSocketAddress listen,
    OutboxConfig outbox,
    Kafka kafka,
    AnalystConfig clickhouse,
    @Setting(example = "http://127.0.0.1:8082") URI flink,
    @Setting("rules") String rules,
    @Setting(value = "5s", min = "100ms", max = "30s") Duration interval,
    @Setting(max = "100") Map<String, TargetConfig> targets) {

  /** Checks the targets' names and topics. */
  public DispatcherConfig {
    targets.forEach(
        (name, target) -> {
          if (!name.matches("[a-z0-9-]{1,64}") || name.equals(Message.EVENTS)) {
            throw new SettingException(
                "targets." + name,
                "must be renamed: 1 to 64 of a-z, 0-9 and -, and not " + Message.EVENTS);
          }
          if (target.topic().filter(topic -> topic.startsWith(Topics.WEBHOOK_EVENTS)).isPresent()) {
            throw new SettingException(
                "targets." + name + ".topic", "is a topic of the job; choose another one");
          }
        });
  }

  /**
   * The Kafka cluster.
   *
   * @param jobGroupId the job's {@code kafka.groupId}
   */
  public record Kafka(
      @Setting(example = "kafka-1:9092,kafka-2:9092") String bootstrapServers,
      KafkaAccess clientProperties,
      @Setting("hookline-job") String jobGroupId) {

    /** The settings that every client needs, in a new map. */
    public Map<String, Object> access() {
      Map<String, Object> settings = new HashMap<>(clientProperties.properties());
      settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
      return settings;
    }
  }

  /**
   * Loads the file, and checks the templates that it names.
   *
   * @throws SettingException naming the setting
   */
  public static DispatcherConfig load(Path file, Map<String, String> environment) {
    DispatcherConfig read = Settings.load(file, DispatcherConfig.class, environment);
    DispatcherConfig config =
        new DispatcherConfig(
            read.listen,
            read.outbox,
            read.kafka,
            read.clickhouse,
            read.flink,
            file.toAbsolutePath().resolveSibling(read.rules).toString(),
            read.interval,
            read.targets);
    config.targets.keySet().forEach(config::template);
    return config;
  }

  /** Reads the template of a target. */
  public BodyTemplate template(String target) {
    return BodyTemplate.load(
        "targets." + target + ".template", targets.get(target).template(), Path.of(rules));
  }
}
