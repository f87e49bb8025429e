package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ParallelSlicesTest {
  @Test
  void theSlicesHaveEachOffsetOnce() throws InterruptedException {
    OffsetRanges all =
        new OffsetRanges(
            "topic", Map.of(0, new Range(7, 1_234_567), 1, new Range(5, 8), 2, new Range(9, 9)));
    Map<Integer, Long> next = new HashMap<>(Map.of(0, 7L, 1, 5L, 2, 9L));
    for (OffsetRanges slice : ParallelSlices.map(all, slice -> slice)) {
      assertThat(slice.size()).isLessThanOrEqualTo(ParallelSlices.MAX_RECORDS);
      slice
          .ranges()
          .forEach(
              (partition, range) ->
                  assertThat(next.put(partition, range.to())).isEqualTo(range.from()));
    }
    assertThat(next).isEqualTo(all.ends());
  }
}
