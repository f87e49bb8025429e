package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.PanelParser;
import dev.hookline.schema.MigratedDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the {@link SignOnChecks} against a console without an application. */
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
