package dev.hookline.bench.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SinkBenchTest {
  @Test
  void knowsTheVariantsOfEachLetterAndNoOthers() {
    assertThat(SinkBenchSettings.variants(List.of("a", "b", "c", "d")))
        .containsExactly(Variant.values());
    assertThatThrownBy(() -> SinkBenchSettings.variants(List.of("x")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'x'");
  }
}
