package dev.hookline.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Urls;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.github.GitHubCommitParents;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrganisationStatusIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void parentsThatTheWorkerFetchedAreNoDelivery() {
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    Map.of("ping", "2026-03-01T00:00:00Z", GitHubCommitParents.EVENT_TYPE, "2026-03-02T00:00:00Z")
        .forEach(
            (type, at) ->
                database
                    .events()
                    .add(new EventIdentity("acme", "github", type), type, "{}", Instant.parse(at)));
    database.events().flush();

    assertThat(OrganisationStatus.lastDeliveries(database.analyst()))
        .isEqualTo(Map.of("acme", "2026-03-01T00:00:00Z"));
  }

  @Test
  void aRejectedQueryLeavesTheDeliveriesUnknownAndIsAProblem() {
    ClickHouseClient writer = MigratedDatabase.empty(SERVERS.clickHouse()).writer();
    URI nobody = URI.create("http://127.0.0.1:1");
    Status status =
        new StatusReader(
                Optional.empty(),
                Urls.of(nobody),
                Optional.empty(),
                Urls.of(nobody),
                writer,
                Optional.empty())
            .read();
    ClickHouseClient failing = writer.withSettings(Map.of("max_ast_elements", "1"));

    List<String> warnings = new ArrayList<>();
    assertThat(OrganisationStatus.read(status, failing, warnings::add).known()).isFalse();
    assertThat(warnings).anyMatch(line -> line.startsWith("the deliveries are unknown"));
  }
}
