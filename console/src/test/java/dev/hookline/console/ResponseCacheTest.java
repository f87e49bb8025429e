package dev.hookline.console;

import static dev.hookline.panels.PeopleVisibility.HIDDEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ResponseCacheTest {
  @Test
  void keepsAnAnswerForFiveSecondsAndNoFailure() {
    AtomicLong nanos = new AtomicLong();
    ResponseCache cache = new ResponseCache(nanos::get);
    Map<String, String> acme = Map.of("org", "acme");

    assertThatThrownBy(() -> cache.get("panel", HIDDEN, acme, p -> Integer.valueOf("x")))
        .isInstanceOf(NumberFormatException.class);
    assertThat(cache.get("panel", HIDDEN, acme, p -> 1)).asString(UTF_8).isEqualTo("1");
    assertThat(cache.get("panel", HIDDEN, Map.of("org", "other"), p -> 2))
        .asString(UTF_8)
        .isEqualTo("2");
    nanos.set(4_900_000_000L);
    assertThat(cache.get("panel", HIDDEN, acme, p -> 3)).asString(UTF_8).isEqualTo("1");
    nanos.set(5_100_000_000L);
    assertThat(cache.get("panel", HIDDEN, acme, p -> 4)).asString(UTF_8).isEqualTo("4");
  }
}
