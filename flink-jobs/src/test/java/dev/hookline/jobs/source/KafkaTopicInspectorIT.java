package dev.hookline.jobs.source;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class KafkaTopicInspectorIT extends KafkaTopicInspectorContract {

  @RegisterExtension static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA);

  @Override
  protected Server kafka() {
    return STACK.kafka();
  }
}
