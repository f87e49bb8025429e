package dev.hookline.clients.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.progress.FactProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletenessTest {
  private static final Instant NOW = Instant.parse("2026-03-02T14:00:21.123Z");

  private final Status status = new Status();

  @BeforeEach
  void everythingIsUp() {
    setFacts(5);
    Stream.of(Component.values())
        .forEach(component -> status.components().put(component, Health.UP));
    status
        .figures()
        .putAll(
            Map.of(
                "audit_ok",
                1.0,
                "complete_age_seconds",
                100.0,
                "audit_age_seconds",
                90.0,
                "checkpoint_age_seconds",
                1.0,
                "lag_records",
                0.0,
                "outbox_events",
                0.0));
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS, All accepted events counted",
    "WORKER, All accepted events counted",
    "GATEWAY, Not receiving",
    "ADMIN, Not receiving",
    "KAFKA, Data is behind",
    "JOB, Data is behind",
    "CLICKHOUSE, ClickHouse is down"
  })
  void completeDataNeedsEveryComponentThatAnEventPassesThrough(Component component, String title) {
    status.components().put(component, Health.down("killed"));

    assertThat(Completeness.of(status).title()).isEqualTo(title);
    assertThat(status.metrics())
        .contains("hookline_pipeline_up{component=\"" + component.label() + "\"} 0\n");
  }

  @ParameterizedTest
  @CsvSource({
    "audit_ok, 0, Audit failed",
    "job_blocked, 1, The job is blocked",
    "skipped_blocks, 1, Rows are missing",
    "audit_lost, 37, Events are missing",
    "audit_gap, 1, Some events were never audited",
    "complete_age_seconds, , No recent audit",
    "complete_age_seconds, 1201, No recent audit",
    "running_seconds, 29, Data is behind",
    "too_large, 2, All accepted events counted",
    "outbox_events, 1, Data is behind",
    "outbox_events, , Data is behind",
    "missing, 1, Data is behind",
    "lag_records, 1001, Data is behind",
    "checkpoint_age_seconds, 60, Data is behind",
    "checkpoint_age_seconds, , Data is behind"
  })
  void completeDataNeedsAPassedAuditAndAJobThatKeepsUp(String figure, Double value, String title) {
    status.figures().compute(figure, (name, old) -> value);

    assertThat(Completeness.of(status).title()).isEqualTo(title);
  }

  @ParameterizedTest
  @CsvSource({"audit_lost, 37, false", "audit_ok, 0, false", "lag_records, 1001, true"})
  void dataThatIsWrongIsUnhealthyThoughEverythingIsUp(
      String figure, double value, boolean healthy) {
    status.figures().put(figure, value);

    assertThat(status.isHealthy()).isEqualTo(healthy);
  }

  @Test
  void completeDataSaysUntilWhen() {
    status.completeUntil = Instant.parse("2026-03-02T14:00:00.123Z");
    assertThat(Completeness.of(status).until()).isEqualTo("2026-03-02T14:00:00Z");

    status.figures().put("audit_lost", 37.0);
    assertThat(Completeness.of(status).until()).isNull();
    assertThat(Completeness.of(status).reason()).contains("37 events", "'hookline recover'");
  }

  @Test
  void withoutTheWorkerTheFactsAreSoonBehind() {
    setFacts(21);
    status.components().put(Component.WORKER, Health.down("killed"));

    assertThat(Completeness.of(status).reason())
        .startsWith("The metrics are current until 2026-03-02T14:00:00Z.")
        .endsWith("Start it.");
  }

  @ParameterizedTest
  @CsvSource({"30, All accepted events counted", "31, Data is behind"})
  void oldFactsConcernOnlyTheirOrganisation(int ageSeconds, String title) {
    setFacts(ageSeconds);

    assertThat(Completeness.of(status).title()).isEqualTo(title);
    assertThat(Completeness.of(status, "busy").title()).isEqualTo(title);
    assertThat(Completeness.of(status, "quiet").level()).isEqualTo("good");
  }

  @Test
  void aFailedScopeConcernsOnlyItsOrganisation() {
    setFacts(5, new FactProgress.Failure("busy", 1, "ci/github/7", "a bug"));

    assertThat(Completeness.of(status).title()).isEqualTo("Some metrics are stale");
    assertThat(Completeness.of(status, "busy").title()).isEqualTo("Some metrics are stale");
    assertThat(Completeness.of(status, "quiet").level()).isEqualTo("good");
  }

  /** The facts of the organisation busy have the given age, and those of quiet are current. */
  private void setFacts(int ageSeconds, FactProgress.Failure... failures) {
    Instant currentAt = NOW.minusSeconds(ageSeconds);
    status.facts =
        new FactProgress.Reading(
            NOW, currentAt, Map.of("busy", currentAt, "quiet", NOW), List.of(failures));
  }

  @Test
  void withAnOutboxTheGatewayStillReceivesWithoutKafka() {
    status.components().put(Component.KAFKA, Health.down("killed"));
    assertThat(Completeness.of(status).reason()).startsWith("Accepted events wait in the outbox");
  }
}
