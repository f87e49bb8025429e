package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Flink rejects a checkpoint with an unknown uid, but starts a renamed state empty, and is silent.
 */
class ReleasedStateTest {
  private static final Path SOURCES =
      Checkout.root().resolve("flink-jobs/src/main/java/dev/hookline/jobs");

  @ParameterizedTest
  @CsvSource({
    "dedup/DropDuplicates, first-delivery",
    "metrics/HourlyMetrics, hours",
    "metrics/HourlyMetrics, changed-hours",
    "metrics/HourlyMetrics, removed-through",
    "source/TopicGuard, topic-id",
    "source/TopicGuard, next-offsets"
  })
  void aReleasedStateKeepsItsName(String operator, String state) throws IOException {
    assertThat(Files.readString(SOURCES.resolve(operator + ".java")))
        .withFailMessage(
            "released checkpoints have the state '%s' of %s: keep its name", state, operator)
        .containsPattern("(StateDescriptor<>\\(\\s*|STATE = )\"" + state + "\"");
  }
}
