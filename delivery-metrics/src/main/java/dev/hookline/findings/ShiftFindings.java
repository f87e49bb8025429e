package dev.hookline.findings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tests four metrics of each service, each team and the organisation for shifts, and turns the
 * significant shifts into findings.
 */
final class ShiftFindings {

  /**
   * The metrics that are tested, each with its name in {@code hookline explain} and a text
   * template.
   */
  enum TestedMetric {
    LEAD_TIME(Measure.LEAD_TIME, "lead-time", "changes of %s take %s to go live"),
    FAILURES(Measure.FAILED, "change-failure-rate", "deployments of %s fail at a rate of %s"),
    FIRST_REVIEW(
        Measure.FIRST_REVIEW,
        "time-to-first-review",
        "pull requests of %s wait %s for the first review"),
    DEPLOYMENTS(Measure.DEPLOYMENTS, "deployment-frequency", "%s has %s deployments a week");

    final Measure measure;
    final String metric;
    final String sentence;

    TestedMetric(Measure measure, String metric, String sentence) {
      this.measure = measure;
      this.metric = metric;
      this.sentence = sentence;
    }
  }

  /** The outcome of testing one metric of one subject, as shown in {@code internal_series}. */
  record Verdict(Subject subject, String metric, String verdict) {}

  /** The stages of the lead time, with their names in a sentence. */
  private static final Map<Measure, String> STAGES =
      Map.of(
          Measure.CODING, "The time for coding",
          Measure.PICKUP, "The wait for the first review",
          Measure.REVIEW, "The time from the first review to the merge",
          Measure.DEPLOY, "The wait for the deployment");

  private record Key(Subject subject, TestedMetric tested) {}

  private static final int RECENT_WEEKS = 4;
  private static final int MIN_RECENT_ITEMS = 3;

  final List<Finding> findings = new ArrayList<>();
  final List<Verdict> verdicts = new ArrayList<>();

  private final Weeks weeks;

  ShiftFindings(List<SubjectHistory> histories, Weeks weeks) {
    this.weeks = weeks;
    Map<Key, Series> allSeries = new LinkedHashMap<>();
    for (SubjectHistory history : histories) {
      for (TestedMetric tested : TestedMetric.values()) {
        allSeries.put(new Key(history.subject(), tested), history.series(tested.measure));
      }
    }
    ShiftDetector.Result<Key> result = ShiftDetector.detect(allSeries);
    for (SubjectHistory history : histories) {
      for (TestedMetric tested : TestedMetric.values()) {
        Key key = new Key(history.subject(), tested);
        Optional<Shift> shift = result.shift(key);
        boolean canTell =
            result.tested().containsKey(key)
                && shift.map(found -> history.hasSameServicesAround(found.week())).orElse(true);
        String verdict = "too little data";
        if (canTell) {
          shift.ifPresent(found -> findings.add(finding(history, tested, found)));
          verdict = shift.isPresent() ? "shift" : "no shift";
        }
        verdicts.add(new Verdict(key.subject(), tested.metric, verdict));
      }
    }
  }

  private Finding finding(SubjectHistory history, TestedMetric tested, Shift shift) {
    Optional<Measure> stage =
        tested == TestedMetric.LEAD_TIME ? stage(history, shift) : Optional.empty();
    List<String> details = new ArrayList<>();
    stage.ifPresent(
        part ->
            details.add(STAGES.get(part) + (shift.hasGrown() ? " grew most." : " shrank most.")));
    CoincidenceFinder.describe(history, shift).ifPresent(details::add);
    describeReturn(shift).ifPresent(details::add);
    String text =
        "Since the week of %s, %s."
            .formatted(
                weeks.day(weeks.start(shift.week())),
                tested.sentence.formatted(history.subject().label(), shift.comparison()));
    return new Finding(
        "shift",
        history.subject(),
        tested.metric,
        shift.hasGrown() != (tested == TestedMetric.DEPLOYMENTS),
        weeks.start(shift.week()),
        new Finding.Values(tested.measure.unit, shift.previous(), shift.current(), shift.pValue()),
        new Finding.Sentences(
            text,
            stage.map(part -> part.name().toLowerCase(Locale.ROOT)).orElse(""),
            String.join(" ", details)),
        new Finding.Chart(
            weeks.mondaysFrom(0),
            IntStream.range(0, Series.WEEKS)
                .mapToObj(week -> shift.series().value(week, week + 1))
                .toList()));
  }

  /**
   * Returns the lead time stage whose median moved most, if it explains at least a quarter of the
   * shift.
   */
  private static Optional<Measure> stage(SubjectHistory history, Shift shift) {
    Map<Measure, Double> shares = new EnumMap<>(Measure.class);
    for (Measure stage : STAGES.keySet()) {
      Series part = history.series(stage);
      double growth = part.value(shift.week(), Series.WEEKS) - part.value(0, shift.week());
      shares.put(stage, growth / (shift.current() - shift.previous()));
    }
    return shares.keySet().stream()
        .filter(stage -> shares.get(stage) >= 0.25)
        .max(Comparator.comparing(shares::get));
  }

  /**
   * Returns a sentence saying that the shift may be over, because the last four weeks are back near
   * the old value, or that those weeks have no data. Returns empty otherwise. {@link ChangePoint}
   * finds only one shift per series, so it would not notice either case.
   */
  private Optional<String> describeReturn(Shift shift) {
    Measure measure = shift.series().measure();
    int from = Series.WEEKS - RECENT_WEEKS;
    double[] recent = shift.series().items(from, Series.WEEKS);
    if (recent.length == 0) {
      int last = IntStream.of(shift.series().activeWeeks()).max().orElseThrow();
      return Optional.of(
          "The data ends with the week of %s.".formatted(weeks.day(weeks.start(last))));
    }
    double value = measure.summarize(recent);
    if (from <= shift.week()
        || recent.length < MIN_RECENT_ITEMS
        || shift.isFarFromPrevious(value)) {
      return Optional.empty();
    }
    return Optional.of(
        "It may be over: in the last %d weeks it was %s."
            .formatted(RECENT_WEEKS, measure.format(value)));
  }
}
