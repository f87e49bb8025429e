package dev.hookline.reports.trace;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the waits and steps of an object, and lays them out on one axis. */
public final class TimelineBuilder {
  private static final Duration MIN_LENGTH = Duration.ofMinutes(2);

  /** Context may add this multiple of the main time on each side. More is cut off. */
  private static final int MAX_CONTEXT = 1;

  /**
   * What timeline.js draws. A position runs from 0 at the left to 1 at the right.
   *
   * @param span the first and last time of the axis, in words
   * @param notes what is unknown, cut off or left out
   */
  public record Drawing(
      String span,
      List<Tick> ticks,
      List<Range> weekends,
      List<Lane> lanes,
      List<Step> steps,
      List<String> notes) {}

  /** A label of the axis. */
  public record Tick(double at, String text) {}

  /** Two positions. */
  public record Range(double from, double to) {}

  /**
   * A row of the drawing.
   *
   * @param kind ticket, coding, pickup, review, deploy, failure, reviews, runs or event
   * @param value its duration or count
   */
  public record Lane(String kind, Label label, String value, boolean longest, List<Bar> bars) {}

  /** The name of a lane, with a second line and a link as in {@link TracePage}. */
  public record Label(String text, String detail, String link) {}

  /** A wait, a run or a moment. It is cut where it goes beyond the axis. */
  public record Bar(
      double from,
      double to,
      String level,
      String title,
      boolean running,
      boolean cutLeft,
      boolean cutRight) {}

  /**
   * Something that happened.
   *
   * @param gap the time since the step before
   */
  public record Step(String time, String gap, Label label, String level) {}

  /** A time to draw. Without an end it still runs. */
  record Period(Instant from, @Nullable Instant to, String level, String title) {}

  private record Track(
      String kind, Label label, String value, boolean longest, List<Period> periods) {}

  private record Moment(Instant at, Label label, String level) {}

  private final Words words;
  private final List<Track> tracks = new ArrayList<>();
  private final List<Moment> moments = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Instant> mainTimes = new ArrayList<>();

  TimelineBuilder(Words words) {
    this.words = words;
  }

  /** Keeps a time on the axis. All others are context, which must not squeeze these together. */
  void focusOn(@Nullable Instant time) {
    mainTimes.add(time == null ? words.now() : time);
  }

  void addLane(String kind, Label label, String value, boolean longest, List<Period> periods) {
    tracks.add(new Track(kind, label, value, longest, periods));
  }

  /** Adds a lane with one wait, which still runs if it has no end. */
  void addWait(String kind, Label label, Instant from, @Nullable Instant to) {
    String value =
        Words.duration(from, to == null ? words.now() : to) + (to == null ? " so far" : "");
    addLane(kind, label, value, false, List.of(period(from, to)));
  }

  Period period(Instant from, @Nullable Instant to) {
    return new Period(
        from, to, "", words.time(from) + " to " + (to == null ? "now" : words.time(to)));
  }

  /** Adds a step, unless its time is unknown. Steps of the same time keep their order. */
  void addStep(@Nullable Instant at, String level, Label label) {
    if (at != null) {
      moments.add(new Moment(at, label, level));
    }
  }

  void addStep(@Nullable Instant at, String text) {
    addStep(at, "", new Label(text, "", ""));
  }

  void addNote(String note) {
    notes.add(note);
  }

  /** Lays everything out. At least one time must have the focus. */
  Drawing draw() {
    TimeAxis axis = axis();
    List<Lane> lanes = new ArrayList<>();
    for (Track track : tracks) {
      List<Bar> bars = track.periods.stream().map(period -> bar(period, axis)).toList();
      lanes.add(new Lane(track.kind, track.label, track.value, track.longest, bars));
    }
    List<String> all = new ArrayList<>(notes);
    if (lanes.stream()
        .flatMap(lane -> lane.bars.stream())
        .anyMatch(bar -> bar.cutLeft || bar.cutRight)) {
      all.add("A bar that fades out reaches beyond the drawing. Its label has the full time.");
    }
    if (!axis.shadesWeekends()) {
      all.add("Weekends are too narrow to shade at this scale.");
    }
    String span = words.time(axis.from()) + " to " + words.time(axis.to());
    return new Drawing(span, axis.ticks(), axis.weekends(), lanes, steps(), all);
  }

  private TimeAxis axis() {
    Instant first = Collections.min(mainTimes);
    Instant last = Collections.max(mainTimes);
    Duration main = Collections.max(List.of(Duration.between(first, last), MIN_LENGTH));
    List<Instant> times = new ArrayList<>(List.of(first, first.plus(main)));
    Instant min = first.minus(main.multipliedBy(MAX_CONTEXT));
    Instant max = first.plus(main.multipliedBy(1 + MAX_CONTEXT));
    List<Instant> all =
        tracks.stream()
            .flatMap(track -> track.periods.stream())
            .flatMap(period -> Stream.of(period.from, endOf(period)))
            .toList();
    all.stream().filter(time -> !time.isBefore(min) && !time.isAfter(max)).forEach(times::add);
    // What is cut off keeps a stub.
    Duration stub = main.dividedBy(10);
    return new TimeAxis(
        Collections.min(times).minus(all.stream().anyMatch(min::isAfter) ? stub : Duration.ZERO),
        Collections.max(times).plus(all.stream().anyMatch(max::isBefore) ? stub : Duration.ZERO),
        words.zone());
  }

  private Bar bar(Period period, TimeAxis axis) {
    Instant end = endOf(period);
    return new Bar(
        axis.position(period.from),
        axis.position(end),
        period.level,
        period.title,
        period.to == null,
        period.from.isBefore(axis.from()),
        end.isAfter(axis.to()));
  }

  private Instant endOf(Period period) {
    return Collections.max(List.of(period.from, period.to == null ? words.now() : period.to));
  }

  private List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    Instant before = null;
    for (Moment moment : moments.stream().sorted(Comparator.comparing(Moment::at)).toList()) {
      boolean isLater = before != null && Words.seconds(before, moment.at) > 0;
      String gap = isLater ? "+" + Words.duration(before, moment.at) : "";
      steps.add(new Step(words.time(moment.at), gap, moment.label, moment.level));
      before = moment.at;
    }
    return steps;
  }
}
