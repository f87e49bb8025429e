package dev.hookline.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionsTest {

  @Test
  void timeDecidesThenRankThenSequenceAndTheEarliestBeatsAll() {
    Instant time = Instant.parse("2026-03-02T09:00:00Z");
    assertThat(
            List.of(
                0L,
                Versions.latest(Instant.EPOCH, 0, -1),
                Versions.latest(time, 0, Versions.withSequence(1, -1)),
                Versions.latest(time, 0, Versions.withSequence(2, 0)),
                Versions.latest(time, 1, 0),
                Versions.latest(time, Versions.MAX_RANK, -1),
                Versions.latest(time.plusMillis(1), 0, 0),
                Versions.latest(Instant.parse("9999-01-01T00:00:00Z"), Versions.MAX_RANK, -1),
                Versions.earliest(time.plusMillis(1), 0),
                Versions.earliest(time, -1)))
        .isSorted()
        .doesNotHaveDuplicates();
  }
}
