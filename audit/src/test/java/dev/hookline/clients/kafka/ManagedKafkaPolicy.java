package dev.hookline.clients.kafka;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * Makes a broker refuse settings, as a managed Kafka does. The topic's name says which: {@code
 * no-flush}, {@code no-insync} or {@code limited}.
 */
public final class ManagedKafkaPolicy implements CreateTopicPolicy, AlterConfigPolicy {
  @Override
  public void validate(CreateTopicPolicy.RequestMetadata request) {
    check(request.topic(), request.configs());
  }

  @Override
  public void validate(AlterConfigPolicy.RequestMetadata request) {
    check(request.resource().name(), request.configs());
  }

  private static void check(String topic, Map<String, String> settings) {
    if ((topic.contains("no-flush") && settings.containsKey("flush.messages"))
        || (topic.contains("no-insync") && "2".equals(settings.get("min.insync.replicas")))
        || (topic.contains("limited") && settings.containsValue("-1"))) {
      throw new PolicyViolationException("not in this plan");
    }
  }

  @Override
  public void configure(Map<String, ?> settings) {}

  @Override
  public void close() {}
}
