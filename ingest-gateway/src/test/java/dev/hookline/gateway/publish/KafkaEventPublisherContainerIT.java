package dev.hookline.gateway.publish;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.container.ContainerExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The publisher on the official image. */
class KafkaEventPublisherContainerIT extends KafkaEventPublisherContract {

  @RegisterExtension
  static final ContainerExtension KAFKA = ContainerExtension.of(ServerType.KAFKA);

  @Override
  protected Server kafka() {
    return KAFKA.server();
  }
}
