package dev.hookline.console.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineStatusTest {
  private final PipelineStatus status =
      new PipelineStatus(
          0,
          new TreeMap<>(),
          new TreeMap<>(
              Map.of(
                  "refresh_age_seconds",
                  30.0,
                  "audit_ok",
                  1.0,
                  "audit_accepted",
                  2000.0,
                  "audit_age_seconds",
                  90.0,
                  "checkpoint_age_seconds",
                  1.0,
                  "lag_records",
                  0.0)));

  @BeforeEach
  void startAllParts() {
    List.of("gateway", "redis", "kafka", "job", "clickhouse").forEach(status::up);
  }

  @ParameterizedTest
  @CsvSource({
    "redis, Data is complete",
    "gateway, Not receiving",
    "kafka, Not receiving",
    "job, Data is behind",
    "dispatcher, Data is behind",
    "clickhouse, ClickHouse is down"
  })
  void completeDataNeedsEveryPartButRedis(String part, String title) {
    status.down(part, "killed");

    assertThat(status.completeness().title()).isEqualTo(title);
    assertThat(status.metrics()).contains("hookline_pipeline_up{part=\"" + part + "\"} 0\n");
  }

  @ParameterizedTest
  @CsvSource({
    "audit_ok, 0, Audit failed",
    "audit_age_seconds, , No recent audit",
    "audit_age_seconds, 200000, No recent audit",
    "refresh_age_seconds, 181, Data is behind",
    "running_seconds, 29, Data is behind",
    "too_large, 2, 'Complete, 2 unreadable'",
    "outbox_events, 1, Data is behind",
    "missing, 1, Data is behind",
    "lag_records, 1001, Data is behind",
    "checkpoint_age_seconds, 60, Data is behind",
    "checkpoint_age_seconds, , Data is behind"
  })
  void completeDataNeedsAGoodAuditAndAJobThatKeepsUp(String figure, Double value, String title) {
    status.figures().compute(figure, (name, old) -> value);

    assertThat(status.completeness().title()).isEqualTo(title);
  }

  @Test
  void withAnOutboxTheGatewayStillReceivesWithoutKafka() {
    status.up("outbox");
    status.down("kafka", "killed");
    assertThat(status.completeness().reason()).startsWith("Accepted events wait in the outbox");
  }
}
