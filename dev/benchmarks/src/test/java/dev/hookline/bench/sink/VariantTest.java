package dev.hookline.bench.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.bench.BenchException;
import java.util.List;
import org.junit.jupiter.api.Test;

class VariantTest {
  @Test
  void knowsTheVariantsOfEachLetterAndNoOthers() {
    assertThat(Variant.ofLetters(List.of("a", "b", "c", "d"))).containsExactly(Variant.values());
    assertThatThrownBy(() -> Variant.ofLetters(List.of("x")))
        .isInstanceOf(BenchException.class)
        .hasMessageContaining("got [x]");
  }
}
