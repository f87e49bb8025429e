package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class EventsByHourIT extends EventsByHourContract {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @Override
  protected ClickHouseClient emptyDatabase() {
    return MigratedDatabase.empty(STACK.clickHouse()).writer();
  }
}
