package dev.hookline.status;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.status.Observation.ComponentHealth;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Warning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads Kafka's health and the job's lag, and checks the topic's replication and durability. */
final class KafkaProbe {

  private KafkaProbe() {}

  static List<Observation> read(KafkaConfig config, Status status) {
    Health health = Health.ofKafka(config);
    if (!health.isUp()) {
      return List.of(new ComponentHealth(Component.KAFKA, health));
    }
    List<Observation> found = new ArrayList<>();
    // The gateway's view of Kafka takes precedence.
    Health reported = status.components().getOrDefault(Component.KAFKA, health);
    found.add(new ComponentHealth(Component.KAFKA, reported));
    try (WebhookLog log = WebhookLog.failingFast(config)) {
      WebhookLog.Lag lag = log.lag();
      found.add(new Measurement(Figure.LAG_RECORDS, lag.records()));
      found.add(new Measurement(Figure.LAG_SECONDS, lag.age()));
      log.expiryOf(lag)
          .map(Instant::getEpochSecond)
          .map(time -> new Measurement(Figure.UNREAD_EXPIRY_TIMESTAMP_SECONDS, time))
          .ifPresent(found::add);
      SyncProbe.checkReplicas(log, config.topic()).forEach(text -> found.add(new Warning(text)));
      SyncProbe.checkTopic(log, config.topic()).map(Warning::new).ifPresent(found::add);
    } catch (HooklineException e) {
      found.add(new Warning("the lag is unknown: " + e.getMessage()));
    }
    return found;
  }
}
