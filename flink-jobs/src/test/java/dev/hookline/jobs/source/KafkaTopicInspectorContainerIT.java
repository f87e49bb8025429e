package dev.hookline.jobs.source;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.container.ContainerExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the inspector's tests against the official Kafka image. */
class KafkaTopicInspectorContainerIT extends KafkaTopicInspectorContract {

  @RegisterExtension
  static final ContainerExtension KAFKA = ContainerExtension.of(ServerType.KAFKA);

  @Override
  protected Server kafka() {
    return KAFKA.server();
  }
}
