package dev.hookline.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.RawHttp;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import dev.hookline.panels.PanelParser;

/** The sign-on of the console without plugins. */
class SignOnIT extends SignOnChecks {
  private static MigratedDatabase database;

  SignOnIT() throws IOException {}

  @BeforeAll
  static void insertEvents() {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    String event =
        """
        INSERT INTO normalized_events (org, source, event_id, received_at, actor_login, payload)
        SELECT 'acme', 'github', 'e1', now(), 'pii-mark-7', '{"login":"pii-mark-7"}'
        """;
    database.writer().execute(Sql.of(event));
    insertReject(database);
  }

  @Test
  void peopleCannotBeVisibleToEveryone() {
    assertThatThrownBy(() -> start(Map.of("people", "visible")))
        .hasMessageContaining("signOn.peopleGroup");
  }

  @Override
  protected MigratedDatabase database() {
    return database;
  }

  @Override
  protected List<ConsolePlugin> plugins() {
    return List.of();
  }

  @Override
  protected List<String> queries(String path) {
    return path.equals("/api/panel")
        ? PanelParser.pipelinePanels().stream().map(panel -> "&name=" + panel.name()).toList()
        : List.of("&q=e1&source=github&event=e1&id=github:e1");
  }

  @Override
  protected List<String> furtherRoutesWithPeople() {
    return List.of();
  }
}
