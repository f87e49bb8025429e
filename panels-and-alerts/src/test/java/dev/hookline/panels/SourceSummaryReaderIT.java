package dev.hookline.panels;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SourceSummaryReaderIT {

  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String GATEWAY =
      """
      {"secrets": [{"org": "acme", "source": "custom-a", "has_time": true}, {"org": "acme", "source": "custom-timeless"},
          {"org": "acme", "source": "custom-new"}, {"org": "acme", "source": "jira", "demo": true}, {"org": "other", "source": "git"}],
       "refusals": [{"org": "acme", "source": "custom-new", "count": 3}]}""";

  @Test
  void oldEventsCountWhenTheyArriveAndOnlyADescribedTimeCanBeUnreadable() throws IOException {
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    database
        .writer()
        .execute(
            Sql.of(
                """
        INSERT INTO normalized_events (org, source, event_id, received_at, event_time_source, delivery_id)
        SELECT 'acme', c1, toString(c2), now() - c2, 'received', c3
        FROM values(('custom-a', 0, ''), ('custom-a', 7200, 'missing-id'), ('custom-a', 90000, ''),
            ('custom-timeless', 0, 'missing-id'))"""));
    database
        .writer()
        .execute(
            Sql.of(
                "INSERT INTO rejected_events (org, source, reason) VALUES ('acme', 'custom-gone', 'identity_conflict')"));

    List<SourceSummary> sources =
        new SourceSummaryReader(database.analyst())
            .read("acme", new ObjectMapper().readTree(GATEWAY));

    assertThat(sources)
        .extracting(
            s ->
                "%s %d %d %d %d %s"
                    .formatted(
                        s.url(),
                        s.lastHour(),
                        s.lastDay(),
                        s.refusals(),
                        s.conflicts(),
                        s.timeWarning() + s.idWarning()))
        .containsExactly(
            "/webhooks/custom-a/acme 1 2 0 0 " + SourceSummary.unreadableTimes(2),
            "/webhooks/custom-gone/acme 0 0 0 1 ",
            "/webhooks/custom-new/acme 0 0 3 0 ",
            "/webhooks/custom-timeless/acme 1 1 0 0 " + SourceSummary.missingIds(1));
    assertThat(new SourceSummaryReader(database.analyst()).read("acme", MissingNode.getInstance()))
        .as("without the gateway, the refusals are unknown")
        .extracting(SourceSummary::refusals)
        .containsOnlyNulls();
  }
}
