package dev.hookline.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LimitsTest {

  @Test
  void cutIdsStayDifferent() {
    String id = Limits.id("x".repeat(1000) + "a");
    assertThat(id)
        .hasSize(Limits.MAX_ID_LENGTH)
        .isEqualTo(Limits.id(id))
        .isNotEqualTo(Limits.id("x".repeat(1000) + "b"));
  }

  @Test
  void textIsNotCutWithinASurrogatePair() {
    String start = "x".repeat(Limits.MAX_TEXT_LENGTH - 1);
    assertThat(Limits.text(start + Character.toString(0x1F600))).isEqualTo(start);
  }

  @Test
  void tooManyPathsBecomeTheirDirectories() {
    ChangedPaths paths = new ChangedPaths(1);
    paths.add("README.md");
    for (int i = 0; i < 5000; i++) {
      paths.add("apps/orders/" + i + "/Main.java");
    }
    paths.add("apps/cart/src/Cart.java");
    assertThat(paths.toList()).containsExactly("README.md", "apps/cart/", "apps/orders/");
  }
}
