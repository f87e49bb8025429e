package dev.hookline.importer;

import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.importer.github.GitHubImport;
import dev.hookline.provider.EventKey;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A base class that gives each test a repository on the fake server, and its own organisation in
 * real tables.
 */
public abstract class SmallOrganisation {
  @RegisterExtension
  protected static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  protected static MigratedDatabase database;

  /** The fake API server, whose clock is seven minutes ahead. */
  protected final FakeHistoryServer api =
      new FakeHistoryServer(Instant.now().plusSeconds(420).truncatedTo(ChronoUnit.SECONDS));

  protected final String org = UUID.randomUUID().toString();
  protected final List<Webhook> webhooks = new ArrayList<>();
  protected final List<String> sent = new ArrayList<>();
  protected final SimulatedOrganisation acme =
      new SimulatedOrganisation(
          "acme",
          1,
          webhook -> {
            webhooks.add(webhook);
            api.apply(webhook);
          });
  protected final User ada = acme.user("ada");
  protected final SimulatedRepository shop = acme.repository("shop");

  @TempDir protected Path directory;

  @BeforeAll
  static void migrate() {
    database = MigratedDatabase.empty(STACK.clickHouse());
  }

  @AfterEach
  void stop() {
    api.close();
  }

  protected Instant daysAgo(int days) {
    return api.now().minus(Duration.ofDays(days));
  }

  protected ImportPlan plan() {
    return GitHubImport.plan(api.client(line -> {}), List.of(), Instant.EPOCH, /* jobs= */ false);
  }

  protected Importer.Result run(ImportPlan plan) throws IOException {
    return TestImport.run(
        database,
        org,
        plan,
        directory,
        delivery -> sent.add(delivery.deliveryId().substring(EventKey.PREFIX.length())));
  }

  protected void receive(Webhook webhook, Instant at) {
    database.events().add(org, webhook, at.minusSeconds(420));
  }
}
