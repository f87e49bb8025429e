package dev.hookline.reports.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.correction.CorrectionCheck;
import dev.hookline.reports.setup.CatalogDocument;
import dev.hookline.reports.testing.CatalogRows;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what the pages and the correction check say about applied and unapplied corrections. */
class CorrectedPagesIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant TIME = Instant.parse("2026-03-02T12:00:00Z");
  private static final String CATALOG =
      """
      {"corrections": [
        {"incident": "down", "caused_by": "1", "why": "Found later"},
        {"deployment": "2", "failed": "true", "why": "Fixed by a flag"},
        {"deployment": "api:2", "counts": "false", "why": "Fixed by a flag"},
        {"deployment": "1", "service": "web", "counts": "false", "why": "Wrong service"},
        {"incident": "dwon", "caused_by": "none", "why": "A typo"},
        {"deployment": "3", "counts": "false", "why": "A test"},
        {"incident": "ops-7", "caused_by": "3", "why": "Not in production"}]}
      """;

  @Test
  void anAppliedCorrectionShowsItsReasonAndEachOtherIsReported() {
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    Stream<Webhook> reports =
        Stream.of(
            report("deployment", "1", "cart", "at"),
            report("deployment", "2", "web", "at"),
            report("deployment", "3", "cart", "at"),
            report("incident", "OPS-7", "cart", "opened_at"),
            report("incident", "down", "web", "opened_at"));
    database.events().addAll("acme", reports).flush();
    CatalogRows.insert(database.writer(), "acme", CATALOG);
    UnmergedFacts.update(database.writer());
    ClickHouseClient analyst = database.analyst();
    TraceReader reader =
        new TraceReader(analyst, "acme", PeopleVisibility.VISIBLE, ZoneOffset.UTC, Instant.now());
    Sql keyOfWeb = Sql.of("SELECT deployment_key FROM v_deployments WHERE service = 'web'");
    String key = analyst.query(keyOfWeb).at("/data/0/deployment_key").asText();

    assertThat(reader.incident("api:down").orElseThrow().answer())
        .contains("the catalog names the deployment of cart", "Found later");
    assertThat(reader.deployment(key).orElseThrow().answer())
        .contains("it failed, and its recovery time is not known", "Fixed by a flag");
    assertThat(
            new CorrectionCheck(analyst, "acme")
                .problems(CatalogDocument.read("acme", CATALOG).catalog()))
        .extracting(CorrectionCheck.Problem::problem)
        .satisfiesExactly(
            problem -> assertThat(problem).startsWith("An earlier correction names the same row"),
            problem -> assertThat(problem).endsWith("Set service to one of: cart."),
            problem -> assertThat(problem).startsWith("No incident has the id or key dwon."),
            problem -> assertThat(problem).contains("3 does not count (corrected: A test)"));
  }

  private static Webhook report(String type, String id, String service, String timeField) {
    String body =
        "{\"id\": \"%s\", \"service\": \"%s\", \"%s\": \"%s\"}"
            .formatted(id, service, timeField, TIME);
    return new Webhook("api", type, id, TIME, body.getBytes(UTF_8));
  }
}
