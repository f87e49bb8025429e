package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class JiraGapIT {

  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private final MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());

  @Test
  void theStatusWarnsFromTheOutageUntilAnImportHasCoveredIt() {
    assertThat(warnings()).isEmpty();
    database.run("INSERT INTO receiving_checks SELECT now() - 3600");
    assertThat(warnings()).singleElement().asString().contains("has not confirmed");

    Instant end = Instant.parse("2026-03-02T04:00:00Z");
    new JiraGap("acme", Instant.parse("2026-03-02T03:00:00Z"), end).store(database.writer());
    database.run("INSERT INTO receiving_checks SELECT now()");
    JiraGap.closeImported(database.writer(), "other", LocalDate.EPOCH, end);
    JiraGap.closeImported(database.writer(), "acme", LocalDate.EPOCH, end.minusSeconds(1));
    JiraGap.closeImported(database.writer(), "acme", LocalDate.parse("2026-03-02"), end);
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains(
            "between 2026-03-02T03:00:00Z and 2026-03-02T04:00:00Z",
            "reconcile jira --org acme --accept-loss")
        .as("the pipeline alone has no import")
        .doesNotContain("hookline import");

    JiraGap.closeImported(database.writer(), "acme", LocalDate.parse("2026-03-01"), end);
    assertThat(warnings()).isEmpty();
  }

  private List<String> warnings() {
    Status status = new Status();
    ClickHouseProbe.read(database.analyst(), status);
    assertThat(status.isUp(Component.CLICKHOUSE)).isTrue();
    return status.concerns.stream().map(Completeness::reason).toList();
  }
}
