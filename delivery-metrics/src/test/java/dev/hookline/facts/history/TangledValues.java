package dev.hookline.facts.history;

import dev.hookline.facts.TestObjects;
import dev.hookline.model.Origin;
import java.time.Instant;
import java.util.Random;

/** Draws the hashes, names, times and messages of a {@link TangledHistory}. */
abstract class TangledValues {

  final Random random;
  final String source;
  final int hashes;

  /** On average, one in this many random choices contradicts the earlier events. */
  final int oddity;

  Instant now = Instant.parse("2026-03-02T00:00:00Z");
  int events;
  int commits;

  TangledValues(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    source = pick("github", "gitlab");
    hashes = pick(8, 15, 60);
    oddity = pick(2, 6, 30);
  }

  String message() {
    String subject = pick("Add search", "Fix cart", "Tidy up");
    return switch (random.nextInt(14)) {
      case 0 -> "Merge branch 'topic'";
      case 1, 2 -> subject + " (#" + number() + ")";
      case 3, 4 -> subject + "\n\n(cherry picked from commit " + mayAbbreviate(oldHash()) + ")";
      case 5 -> "Revert \"" + subject + "\"";
      case 6 -> "Undo\n\nThis reverts commit " + mayAbbreviate(oldHash()) + ".";
      case 7 -> "Undo\n\nReverts #" + number();
      case 8 -> "Deploy " + oldHash();
      case 9 -> pick("SHOP-1 ", "OPS-2 ") + subject;
      default -> subject;
    };
  }

  String mayAbbreviate(String sha) {
    return oneIn(5) && !sha.isEmpty() ? sha.substring(0, 7) : sha;
  }

  String newHash() {
    return hash(++commits);
  }

  String oldHash() {
    return hash(Math.max(0, commits - random.nextInt(8)));
  }

  /**
   * Returns the hash for a commit number. Two out of every three hashes share their abbreviation
   * with each other.
   */
  String hash(int commit) {
    return "a%06x%033x".formatted(commit % hashes * 2 / 3, commit % hashes);
  }

  Instant time() {
    return oneIn(oddity) ? now.minusSeconds(pick(60, 600, 10_000, 900_000)) : now;
  }

  String branch() {
    return oneIn(2) ? "main" : pick("develop", "release-1", "topic", "topic", "hotfix/a");
  }

  String environment() {
    return pick("production", "production", "production", "prod-eu", "staging");
  }

  String account() {
    return pick("ada", "bo", "cy");
  }

  long number() {
    return 1L + random.nextInt(8);
  }

  Origin from(String provider) {
    events++;
    return new Origin(TestObjects.ORG, provider, random.nextInt(10) + "-" + events, events);
  }

  boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  @SafeVarargs
  final <T> T pick(T... values) {
    return values[random.nextInt(values.length)];
  }
}
