package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Generates small event bodies for the {@code custom-backend} source, padded with text that
 * compresses about as well as prose. Thread-safe.
 */
public final class SmallEventFactory {

  private static final int WORDS = 5_000;
  private static final String TEXT = prose();

  private SmallEventFactory() {}

  /** Returns a new id of 32 hex digits. */
  public static String id() {
    Random random = ThreadLocalRandom.current();
    return HexFormat.of().toHexDigits(random.nextLong())
        + HexFormat.of().toHexDigits(random.nextLong());
  }

  /** Returns an event body of exactly this many bytes, with the current time as its event time. */
  public static byte[] body(String id, int bytes) {
    String head =
        "{\"id\":\""
            + id
            + "\",\"type\":\"paid\",\"time\":\""
            + Instant.now().truncatedTo(ChronoUnit.SECONDS)
            + "\",\"note\":\"";
    return (head + text(bytes - head.length() - 2) + "\"}").getBytes(US_ASCII);
  }

  static String text(int length) {
    int start = ThreadLocalRandom.current().nextInt(TEXT.length() - length);
    return TEXT.substring(start, start + length);
  }

  /** Generates the padding text from random words whose frequencies follow Zipf's law. */
  private static String prose() {
    Random random = new Random(1);
    List<String> words = new ArrayList<>();
    while (words.size() < WORDS) {
      words.add(
          random
              .ints(random.nextInt(2, 10), 'a', 'z' + 1)
              .mapToObj(Character::toString)
              .collect(Collectors.joining()));
    }
    return random
        .doubles(1_500_000)
        .mapToObj(share -> words.get((int) Math.pow(WORDS, share) - 1))
        .collect(Collectors.joining(" "));
  }
}
