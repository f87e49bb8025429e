package dev.hookline.findings;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes what else shifted in the same weeks as a finding, such as the size of pull requests.
 * Another measure is mentioned only if it passes the {@link ChangePoint} test itself. A coincidence
 * does not prove a cause, so the description never says "because".
 */
final class CoincidenceFinder {

  private static final int MAX_WEEKS_APART = 3;
  private static final int MAX_PHRASES = 3;

  /** The minimum share of the reviews for a person to count as the main reviewer. */
  private static final double MAIN_SHARE = 0.4;

  /**
   * A person with at most this share of the reviews counts as having stopped reviewing. It is not
   * 0, because a last review may arrive after the week of the shift.
   */
  private static final double STOPPED_SHARE = 0.05;

  private static final List<Map.Entry<Measure, String>> CANDIDATES =
      List.of(
          Map.entry(Measure.SIZE, "a pull request changes %s lines"),
          Map.entry(Measure.MERGES, "%s changes are merged a week"),
          Map.entry(Measure.RUN_TIME, "a CI run takes %s"),
          Map.entry(Measure.QUEUE_TIME, "a CI run waits %s for a runner"),
          Map.entry(Measure.DEPLOYMENTS, "it has %s deployments a week"));

  private CoincidenceFinder() {}

  /** Returns a sentence on what else shifted at about the same time, or empty if nothing did. */
  static Optional<String> describe(SubjectHistory history, Shift shift) {
    List<String> phrases = reviewers(history.series(Measure.REVIEWER), shift);
    for (Map.Entry<Measure, String> candidate : CANDIDATES) {
      if (candidate.getKey() != shift.series().measure() && phrases.size() < MAX_PHRASES) {
        coinciding(history.series(candidate.getKey()), shift)
            .ifPresent(other -> phrases.add(candidate.getValue().formatted(other.comparison())));
      }
    }
    return phrases.isEmpty()
        ? Optional.empty()
        : Optional.of("In the same weeks, " + String.join(", and ", phrases) + ".");
  }

  private static List<String> reviewers(Series reviewers, Shift shift) {
    List<String> phrases = new ArrayList<>();
    coinciding(byMainReviewer(reviewers, 0, shift.week()), shift)
        .filter(share -> !share.hasGrown() && share.previous() >= MAIN_SHARE)
        .map(
            share ->
                share.current() <= STOPPED_SHARE
                    ? "its main reviewer stopped reviewing"
                    : "its main reviewer gives " + share.comparison() + " of the reviews")
        .ifPresent(phrases::add);
    coinciding(byMainReviewer(reviewers, shift.week(), Series.WEEKS), shift)
        .filter(share -> share.hasGrown() && share.current() >= MAIN_SHARE)
        .map(share -> Measure.REVIEWER.format(share.current()))
        .ifPresent(share -> phrases.add("one person now gives " + share + " of the reviews"));
    return phrases;
  }

  /**
   * Finds the person who reviewed most in the given weeks, and returns a series with 1 for each
   * review by that person and 0 for all others.
   */
  private static Series byMainReviewer(Series reviewers, int from, int to) {
    double main =
        Arrays.stream(reviewers.items(from, to))
            .boxed()
            .collect(groupingBy(person -> person, TreeMap::new, counting()))
            .entrySet()
            .stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse(Double.NaN);
    return reviewers.map(person -> person == main ? 1 : 0);
  }

  private static Optional<Shift> coinciding(Series candidate, Shift shift) {
    // A tenth of the permutations is precise enough for this p-value limit, and saves time because
    // an organisation has many candidates.
    return ChangePoint.test(candidate, ShiftDetector.MIN_PERMUTATIONS / 10)
        .filter(other -> other.pValue() <= ShiftDetector.MAX_P_VALUE && other.isLarge())
        .filter(other -> Math.abs(other.week() - shift.week()) <= MAX_WEEKS_APART);
  }
}
