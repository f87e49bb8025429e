package dev.hookline.metrics.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.console.PipelineApi.OrganisationChoices;
import dev.hookline.metrics.console.MetricsPages.Choices;
import dev.hookline.panels.ApiRequest;
import dev.hookline.panels.ConfiguredSourceReader;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ChoicesIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String SETTINGS =
      """
      {"secrets": [{"org": "acme", "source": "github", "name": "private-demo"},
                   {"org": "mine", "source": "custom-stripe"},
                   {"org": "mixed", "source": "custom-stripe"}, {"org": "mixed", "source": "jira"}]}""";

  @Test
  void beforeTheFirstEventTheConnectedSourcesDecideWhatOpens() throws IOException {
    ClickHouseClient analyst = MigratedDatabase.empty(SERVERS.clickHouse()).analyst();
    try (StubServer gateway = new StubServer().stub("/settings", SETTINGS)) {
      ConfiguredSourceReader sources = new ConfiguredSourceReader(gateway.base());
      Function<Map<String, String>, Choices> api =
          parameters ->
              MetricsPages.choices(
                  new ApiRequest(analyst, sources, PeopleVisibility.HIDDEN, parameters));
      OrganisationChoices choices = api.apply(Map.of()).organisations();

      assertThat(choices.org()).isEqualTo("mine");
      assertThat(choices.orgs())
          .filteredOn(org -> api.apply(Map.of("org", org)).eventsOnly())
          .containsExactly("mine");
    }
  }
}
