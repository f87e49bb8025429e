package dev.hookline.sink.clickhouse.internal.block;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.testsupport.container.ContainerExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the insert tests against the official ClickHouse image. */
class BlockInsertContainerIT extends BlockInsertContract {

  @RegisterExtension
  static final ContainerExtension CLICKHOUSE = ContainerExtension.of(ServerType.CLICKHOUSE);

  @Override
  protected ClickHouseServer clickHouse() {
    return CLICKHOUSE.clickHouse();
  }
}
