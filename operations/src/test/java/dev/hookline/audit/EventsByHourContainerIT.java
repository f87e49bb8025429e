package dev.hookline.audit;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.testsupport.container.ContainerExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link EventsByHourContract} against the official ClickHouse image. */
class EventsByHourContainerIT extends EventsByHourContract {

  @RegisterExtension
  static final ContainerExtension CLICKHOUSE = ContainerExtension.of(ServerType.CLICKHOUSE);

  @Override
  protected ClickHouseServer clickHouse() {
    return CLICKHOUSE.clickHouse();
  }
}
