package dev.hookline.clients.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EndMarkersTest {

  private final EndMarkers<Integer> markers = new EndMarkers<>();

  private static OffsetRanges log(String topicId, long first, long second) {
    return new OffsetRanges(topicId, Map.of(0, new Range(0, first), 1, new Range(0, second)));
  }

  @Test
  void theSlowestPartitionDecidesTheTime() {
    markers.add(1, log("t", 10, 10));
    markers.add(2, log("t", 20, 20));
    markers.add(3, log("t", 30, 30));

    assertThat(markers.removeReachedBy(Map.of(0, 30L, 1, 9L))).isEmpty();
    assertThat(markers.removeReachedBy(Map.of(0, 30L, 1, 29L))).contains(2);
    assertThat(markers.removeReachedBy(Map.of(0, 30L, 1, 30L))).contains(3);
  }

  @Test
  void aLongBacklogKeepsTheOldestMarkersAndTheNewest() {
    for (int time = 1; time <= 1_000; time++) {
      markers.add(time, log("t", time, 0));
    }

    assertThat(markers.removeReachedBy(Map.of(0, 7L))).contains(7);
    assertThat(markers.removeReachedBy(Map.of(0, 999L))).contains(255);
    assertThat(markers.removeReachedBy(Map.of(0, 1_000L))).contains(1_000);
  }

  @Test
  void forgetsTheMarkersOfARecreatedOrTruncatedTopic() {
    markers.add(1, log("old", 5, 5));
    markers.add(2, log("new", 50, 50));
    assertThat(markers.removeReachedBy(Map.of(0, 5L, 1, 5L))).isEmpty();

    markers.add(3, log("new", 10, 50));
    assertThat(markers.removeReachedBy(Map.of(0, 10L, 1, 50L))).contains(3);
  }
}
