package dev.hookline.gateway.claim;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.container.ContainerExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The store on the official image. */
class RedisIdempotencyStoreContainerIT extends RedisIdempotencyStoreContract {

  @RegisterExtension
  static final ContainerExtension REDIS = ContainerExtension.of(ServerType.REDIS);

  @Override
  protected Server redis() {
    return REDIS.server();
  }
}
