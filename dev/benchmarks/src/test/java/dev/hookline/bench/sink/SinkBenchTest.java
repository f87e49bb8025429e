package dev.hookline.bench.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class SinkBenchTest {
  @Test
  void knowsTheVariantsOfEachLetterAndNoOthers() {
    assertThat(Variant.ofLetters(List.of("a", "b", "c", "d"))).containsExactly(Variant.values());
    assertThatThrownBy(() -> Variant.ofLetters(List.of("x")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'x'");
  }
}
