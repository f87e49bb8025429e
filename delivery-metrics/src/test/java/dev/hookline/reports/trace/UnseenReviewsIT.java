package dev.hookline.reports.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.search.Search;
import dev.hookline.reports.search.SearchResult;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class UnseenReviewsIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void aPullRequestFromBeforeTheConnectionClaimsNoWaitAndNoDraft() {
    Instant opened = Instant.parse("2026-03-02T09:00:00Z");
    Instant now = Instant.parse("2026-03-23T09:00:00Z");
    List<Webhook> webhooks = new ArrayList<>();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
    SimulatedRepository shop = acme.repository("shop");
    User author = acme.user("ada");
    shop.pullRequest(author, opened, "fix", shop.commit(author, opened, "a"));
    webhooks.clear();
    shop.push(author, now, "fix", shop.commit(author, now, "a"));
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    database.events().addAll("acme", webhooks.stream()).flush();
    UnmergedFacts.update(database.writer());
    ClickHouseClient analyst = database.analyst();

    SearchResult.Change change =
        Search.find(analyst, "acme", "#1", ZoneOffset.UTC, now).changes().get(0);
    TracePage page =
        new TraceReader(analyst, "acme", PeopleVisibility.VISIBLE, ZoneOffset.UTC, now)
            .change(change.key())
            .orElseThrow();

    assertThat(change.summary()).startsWith("open since");
    assertThat(page.toString())
        .contains("earlier reviews are not known", "Coding and review")
        .doesNotContain("as a draft", "Wait for the first review");
  }
}
