package dev.hookline.maintenance.erasure;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets ClickHouse skip the texts in which neither the {@link Scrubber} nor the {@link
 * RemainingNameCollector} can find a term. Only the command that was given the terms can do that,
 * because all other sweeps know just their hashes.
 *
 * <p>Both decode and normalize a text first. So a text is a candidate if it has an escape, a
 * character outside ASCII, or a part of a term that no other escape can produce.
 */
record CandidateFilter(List<String> needles) {
  /** Skips nothing. */
  static final CandidateFilter NONE = new CandidateFilter(List.of());

  /** The limit of ClickHouse's search. */
  private static final int MAX_NEEDLES = 255;

  private static final List<String> ESCAPES = List.of("%", "\\u");

  private static final String IS_CANDIDATE =
      "multiSearchAnyCaseInsensitive(%1$s, (SELECT strings FROM private)) OR length(%1$s) != lengthUTF8(%1$s)";

  static CandidateFilter of(List<Term> terms) {
    List<String> parts =
        Stream.concat(
                terms.stream().map(Term::text), new RemainingNameCollector(terms).names().stream())
            .filter(name -> name.chars().allMatch(c -> c < 128))
            .map(CandidateFilter::longestPlainPart)
            .toList();
    List<String> needles = Stream.concat(ESCAPES.stream(), parts.stream()).distinct().toList();
    // A number has other notations, which need not contain its digits.
    boolean mayBeNumber = parts.stream().anyMatch(part -> part.matches("[0-9.e+-]*"));
    return mayBeNumber || needles.size() > MAX_NEEDLES ? NONE : new CandidateFilter(needles);
  }

  private static String longestPlainPart(String name) {
    return Arrays.stream(name.split("[^a-z0-9._@+-]", -1))
        .max(Comparator.comparingInt(String::length))
        .orElseThrow();
  }

  /** Returns the client that must send each {@link #condition}. */
  ClickHouseClient reader(ClickHouseClient client) {
    return needles.isEmpty() ? client : client.withPrivate(needles);
  }

  /** Selects the rows in which one of some SQL expressions of the type String is a candidate. */
  String condition(List<String> texts) {
    return needles.isEmpty() || texts.isEmpty()
        ? "true"
        : texts.stream().map(IS_CANDIDATE::formatted).collect(Collectors.joining(" OR ", "(", ")"));
  }
}
