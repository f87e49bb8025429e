package dev.hookline.factstore;

import static dev.hookline.factstore.FactProgress.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.application.Application;
import dev.hookline.application.ApplicationProgress;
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
    assertThat(snapshot(20).of(ALL).lagWithoutWorker()).isEmpty();
    assertThat(snapshot(21).of(ALL).lagWithoutWorker().orElseThrow())
        .startsWith("The metrics are current until 2026-03-02T14:00:00Z.")
        .endsWith("Start it.");
  }

  @ParameterizedTest
  @CsvSource({"30, false", "31, true"})
  void oldFactsConcernOnlyTheirOrganisation(int ageSeconds, boolean isBehind) {
    ApplicationProgress snapshot = snapshot(ageSeconds);

    assertThat(snapshot.of(ALL).lag().isPresent()).isEqualTo(isBehind);
    assertThat(snapshot.of("busy").lag().isPresent()).isEqualTo(isBehind);
    assertThat(snapshot.of("quiet").lag()).isEmpty();
  }

  @Test
  void aFailedScopeConcernsOnlyItsOrganisation() {
    ApplicationProgress snapshot =
        snapshot(5, new FactProgress.Failure("busy", 1, "ci/github/7", "a bug"));

    assertThat(snapshot.of(ALL).failure()).isPresent();
    assertThat(snapshot.of("busy").failure()).isPresent();
    assertThat(snapshot.of("quiet").failure()).isEmpty();
    assertThat(snapshot.of("busy").failure().map(ApplicationProgress.Failure::work))
        .contains("the facts of ci/github/7, which cannot be computed, in busy");
    assertThat(snapshot.figures())
        .isEqualTo(Map.of("facts_age_seconds", 5.0, "failed_scopes", 1.0));
  }

  @Test
  void theStatusKeepsItsFieldsWhileClickHouseIsDown() {
    ObjectNode status = JsonNodeFactory.instance.objectNode();

    status.setAll(Application.load().unknownProgress().statusFields());

    assertThat(status.toString())
        .isEqualTo("{\"facts_current_at\":null,\"facts_behind\":{},\"failed_scopes\":[]}");
  }

  /**
   * Returns a snapshot in which the facts of "busy" have the given age, and those of "quiet" are
   * current.
   */
  private static ApplicationProgress snapshot(int ageSeconds, FactProgress.Failure... failures) {
    Instant currentAt = NOW.minusSeconds(ageSeconds);
    return MetricsProgress.of(
        new FactProgress.Reading(
            NOW, currentAt, Map.of("busy", currentAt, "quiet", NOW), List.of(failures)));
  }
}
