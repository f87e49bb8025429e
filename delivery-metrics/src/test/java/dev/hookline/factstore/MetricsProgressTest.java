package dev.hookline.factstore;

import static dev.hookline.factstore.FactProgress.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.progress.ApplicationProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsProgressTest {
  private static final Instant NOW = Instant.parse("2026-03-02T14:00:21.123Z");

  @Test
  void withoutTheWorkerTheFactsAreSoonBehind() {
    assertThat(snapshot(20).lagReason(ALL, true)).isEmpty();
    assertThat(snapshot(21).lagReason(ALL, true).orElseThrow())
        .startsWith("The metrics are current until 2026-03-02T14:00:00Z.")
        .endsWith("Start it.");
  }

  @ParameterizedTest
  @CsvSource({"30, false", "31, true"})
  void oldFactsConcernOnlyTheirOrganisation(int ageSeconds, boolean isBehind) {
    ApplicationProgress.Snapshot snapshot = snapshot(ageSeconds);

    assertThat(snapshot.lagReason(ALL, false).isPresent()).isEqualTo(isBehind);
    assertThat(snapshot.lagReason("busy", false).isPresent()).isEqualTo(isBehind);
    assertThat(snapshot.lagReason("quiet", false)).isEmpty();
  }

  @Test
  void aFailedScopeConcernsOnlyItsOrganisation() {
    ApplicationProgress.Snapshot snapshot =
        snapshot(5, new FactProgress.Failure("busy", 1, "ci/github/7", "a bug"));

    assertThat(snapshot.failureReason(ALL)).isPresent();
    assertThat(snapshot.failureReason("busy")).isPresent();
    assertThat(snapshot.failureReason("quiet")).isEmpty();
    assertThat(snapshot.failedWork("busy"))
        .contains("the facts of ci/github/7, which cannot be computed, in busy");
    assertThat(snapshot.failedWork("quiet")).isEmpty();
    assertThat(snapshot.figures())
        .isEqualTo(Map.of("facts_age_seconds", 5.0, "failed_scopes", 1.0));
  }

  @Test
  void theStatusKeepsItsFieldsWhileClickHouseIsDown() {
    ObjectNode status = JsonNodeFactory.instance.objectNode();

    ApplicationProgress.load().unavailable().addFields(status);

    assertThat(status.toString())
        .isEqualTo("{\"facts_current_at\":null,\"facts_behind\":{},\"failed_scopes\":[]}");
  }

  /**
   * Returns a snapshot in which the facts of "busy" have the given age, and those of "quiet" are
   * current.
   */
  private static ApplicationProgress.Snapshot snapshot(
      int ageSeconds, FactProgress.Failure... failures) {
    Instant currentAt = NOW.minusSeconds(ageSeconds);
    return new MetricsProgress.FactSnapshot(
        new FactProgress.Reading(
            NOW, currentAt, Map.of("busy", currentAt, "quiet", NOW), List.of(failures)));
  }
}
