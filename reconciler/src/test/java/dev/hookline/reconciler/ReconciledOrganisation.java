package dev.hookline.reconciler;

import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A base class that gives each test a repository on the fake API server, and its own organisation
 * in real ClickHouse tables.
 */
abstract class ReconciledOrganisation {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  static MigratedDatabase database;

  /** The fake API server, whose clock is seven minutes ahead. */
  final FakeApiServer api =
      new FakeApiServer(Instant.now().plusSeconds(420).truncatedTo(ChronoUnit.SECONDS));

  final String org = UUID.randomUUID().toString();
  final List<Webhook> webhooks = new ArrayList<>();
  final SimulatedOrganisation acme =
      new SimulatedOrganisation(
          "acme",
          1,
          webhook -> {
            webhooks.add(webhook);
            api.apply(webhook);
          });
  final User ada = acme.user("ada");
  final SimulatedRepository shop = acme.repository("shop");

  @BeforeAll
  static void migrate() {
    database = MigratedDatabase.empty(STACK.clickHouse());
  }

  @AfterEach
  void stop() {
    api.close();
  }

  Instant daysAgo(int days) {
    return api.now().minus(Duration.ofDays(days));
  }

  void receive(Webhook webhook, Instant at) {
    database.events().add(org, webhook, at.minusSeconds(420));
  }
}
