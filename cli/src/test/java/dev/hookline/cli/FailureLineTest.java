package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailureLineTest {

  @Test
  void severalLinesBecomeOne() {
    assertThat(FailureLine.of(new IOException("one\n  two\r\nthree"))).isEqualTo("one two three");
  }

  @Test
  void usesTheTypeIfThereIsNoMessage() {
    assertThat(FailureLine.of(new IOException())).isEqualTo("ioexception");
  }

  @Test
  void truncatesALongMessage() {
    assertThat(FailureLine.of(new IOException("x".repeat(100_000)))).hasSize(1_000).endsWith("…");
  }
}
