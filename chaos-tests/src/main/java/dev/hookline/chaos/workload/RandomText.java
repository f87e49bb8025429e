package dev.hookline.chaos.workload;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Generates text with characters that need escaping in URL-encoded forms or JSON, or that take
 * several bytes in UTF-8.
 */
final class RandomText {

  private static final List<String> FRAGMENTS =
      List.of(
          "Fix the export ",
          "a+b = c & 100 % ",
          "zażółć gęślą jaźń ",
          "変更 ",
          "🙂 ",
          "line\nline\ttab \"quoted\" \\ back ",
          "{\"not\": \"the body\"} ",
          "payload=no ");

  private static final int MAX_FRAGMENTS = 120;

  private RandomText() {}

  /** Returns a random text of up to about 2 kB, and usually much less. */
  static String any(RandomGenerator random) {
    int fragments = random.nextInt(10) == 0 ? random.nextInt(MAX_FRAGMENTS) : random.nextInt(6);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < fragments; i++) {
      text.append(FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
    }
    return text.toString();
  }
}
