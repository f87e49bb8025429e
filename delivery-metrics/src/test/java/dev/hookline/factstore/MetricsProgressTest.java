package dev.hookline.factstore;

import static dev.hookline.factstore.FactProgress.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.application.Application;
import dev.hookline.watermark.Stage;
import dev.hookline.watermark.Watermark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsProgressTest {
  private static final Instant NOW = Instant.parse("2026-03-02T14:00:21.123Z");

  @ParameterizedTest
  @CsvSource({"30, false", "31, true"})
  void oldFactsConcernOnlyTheirOrganisation(int ageSeconds, boolean isBehind) {
    Watermark snapshot = snapshot(ageSeconds);

    assertThat(snapshot.stages())
        .filteredOn(stage -> !stage.lag().isEmpty())
        .extracting(Stage::org)
        .isEqualTo(isBehind ? List.of("busy", ALL) : List.of());
    assertThat(snapshot.stagesOf("busy"))
        .extracting(Stage::completeUntil)
        .containsExactly(NOW.minusSeconds(ageSeconds + 1));
  }

  @Test
  void aFailedScopeConcernsOnlyItsOrganisation() {
    Watermark snapshot = snapshot(5, new FactProgress.Failure("busy", 1, "ci/github/7", "a bug"));

    Stage busy = snapshot.stagesOf("busy").get(0);
    assertThat(busy.failure()).contains("ci/github/7").doesNotContain("a bug");
    assertThat(busy.error()).endsWith("a bug");
    assertThat(snapshot.stagesOf("quiet")).extracting(Stage::failure).containsExactly("");
  }

  @Test
  void theStatusKeepsItsFieldsWhileClickHouseIsDown() {
    ObjectNode status = JsonNodeFactory.instance.objectNode();

    status.setAll(Application.load().statusFields(Optional.empty()));

    assertThat(status.toString())
        .isEqualTo("{\"facts_current_at\":null,\"facts_behind\":{},\"failed_scopes\":[]}");
  }

  /**
   * Returns a snapshot in which the facts of "busy" have the given age, and those of "quiet" are
   * current.
   */
  private static Watermark snapshot(int ageSeconds, FactProgress.Failure... failures) {
    Instant currentAt = NOW.minusSeconds(ageSeconds);
    var facts =
        new FactProgress.Reading(
            NOW, currentAt, Map.of("busy", currentAt, "quiet", NOW), List.of(failures));
    return new Watermark(
        NOW, MetricsProgress.stages(facts, time -> time.minusSeconds(1)), List.of(), null);
  }
}
