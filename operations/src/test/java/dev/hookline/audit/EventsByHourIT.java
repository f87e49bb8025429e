package dev.hookline.audit;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.testsupport.junit.ServersExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class EventsByHourIT extends EventsByHourContract {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @Override
  protected ClickHouseServer clickHouse() {
    return STACK.clickHouse();
  }
}
