package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.panels.ConfiguredSources;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PanelApiIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String SETTINGS =
      """
      {"secrets": [{"org": "acme", "source": "github", "name": "private-demo"},
                   {"org": "mine", "source": "custom-stripe"},
                   {"org": "mixed", "source": "custom-stripe"}, {"org": "mixed", "source": "jira"}]}""";

  @Test
  void beforeTheFirstEventTheConnectedSourcesDecideWhatOpens() throws IOException {
    PanelApi api =
        new PanelApi(
            MigratedDatabase.empty(SERVERS.clickHouse()).analyst(), PeopleVisibility.HIDDEN);
    try (StubServer gateway = new StubServer().stub("/settings", SETTINGS)) {
      ConfiguredSources sources = new ConfiguredSources(gateway.base());
      PanelApi.Choices choices = api.choices(Map.of(), sources);

      assertThat(choices.org()).isEqualTo("mine");
      assertThat(choices.orgs())
          .filteredOn(org -> api.choices(Map.of("org", org), sources).eventsOnly())
          .containsExactly("mine");
    }
  }
}
