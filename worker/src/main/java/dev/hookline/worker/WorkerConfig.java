package dev.hookline.worker;

import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.contract.Topics;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.AnalystConfig;
import dev.hookline.worker.rule.BodyTemplate;
import dev.hookline.worker.send.DestinationConfig;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The dispatcher's settings, described in docs/configuration.md.
 *
 * @param listen address for health, metrics and the console
 * @param flink the JobManager's REST API
 * @param rules their folder; in the file, relative to that file
 * @param interval between two runs of the rules
 * @param targets by the name that rules use
 */
public record WorkerConfig(
    @Setting("127.0.0.1:8084") InetSocketAddress listen,
    OutboxConfig outbox,
    KafkaConfig kafka,
    AnalystConfig clickhouse,
    @Setting(example = "http://127.0.0.1:8082") URI flink,
    @Setting("rules") String rules,
    @Setting(value = "5s", min = "100ms", max = "30s") Duration interval,
    @Setting(max = "100") Map<String, DestinationConfig> targets) {

  /** Checks the targets' names and topics. */
  public WorkerConfig {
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
   * Loads the file, and checks the templates that it names.
   *
   * @throws SettingException naming the setting
   */
  public static WorkerConfig load(Path file, Map<String, String> environment) {
    WorkerConfig read = Settings.load(file, WorkerConfig.class, environment);
    WorkerConfig config =
        new WorkerConfig(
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
