package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.ScratchDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.container.ContainerExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link EventsByHourContract} against the official ClickHouse image. */
class EventsByHourContainerIT extends EventsByHourContract {

  @RegisterExtension
  static final ContainerExtension CLICKHOUSE = ContainerExtension.of(ServerType.CLICKHOUSE);

  @AutoClose private final ScratchDatabase database = new ScratchDatabase(CLICKHOUSE.clickHouse());

  @Override
  protected ClickHouseClient emptyDatabase() {
    new Migrator(database.settings()).migrate();
    return database.client();
  }
}
