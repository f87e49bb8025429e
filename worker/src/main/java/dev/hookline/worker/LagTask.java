package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;

/** Finds when unread events expire, for the console, which has no access to Kafka. */
final class LagTask implements PeriodicTask {
  static final Duration INTERVAL = Duration.ofSeconds(30);

  private final KafkaConfig kafka;
  private volatile String expiry = "";

  LagTask(KafkaConfig kafka) {
    this.kafka = kafka;
  }

  @Override
  public void runOnce() {
    try (WebhookLog log = WebhookLog.failingFast(kafka)) {
      expiry = log.expiryOf(log.lag()).map(time -> Long.toString(time.getEpochSecond())).orElse("");
    } catch (HooklineException | KafkaException e) {
      // The last value stays. The status reports an outage of Kafka already.
    }
  }

  /** Returns {@link WebhookLog#expiryOf} in epoch seconds, or an empty string. */
  String expiry() {
    return expiry;
  }
}
