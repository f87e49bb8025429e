package dev.hookline.status;

import dev.hookline.clients.Http;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import java.util.Optional;

/**
 * Warns if ClickHouse's URL points to a load balancer that spreads requests over several servers.
 */
final class BalancerProbe {

  private static final Sql SERVER = Sql.of("SELECT serverUUID()");
  private static final int SAMPLES = 10;

  private BalancerProbe() {}

  static Optional<String> check(ClickHouseClient clickHouse) {
    try {
      // One change of server is tolerated, because it can be a failover.
      if (countServerChanges(clickHouse) <= 1) {
        return Optional.empty();
      }
      return Optional.of(
          "%s balances between ClickHouse servers, which stalls the worker and can mislead the sink: use one replica; see docs/install/clickhouse.md#behind-a-proxy"
              .formatted(clickHouse.url()));
    } catch (ClickHouseException e) {
      return Optional.of("it is unknown whether ClickHouse has a load balancer: " + e.getMessage());
    }
  }

  private static int countServerChanges(ClickHouseClient clickHouse) {
    int changes = 0;
    String previous = clickHouse.one(SERVER, String.class);
    for (int i = 0; i < SAMPLES; i++) {
      Http.closeIdleConnections(); // a TCP balancer chooses a server for each connection
      String server = clickHouse.one(SERVER, String.class);
      changes += server.equals(previous) ? 0 : 1;
      previous = server;
    }
    return changes;
  }
}
