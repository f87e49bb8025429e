package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the timeline on the page of a change, issue, deployment or incident. It consists of lanes
 * (rows of bars on a time axis) and steps (a chronological list of what happened).
 */
public final class TimelineBuilder {
  private static final Duration MIN_LENGTH = Duration.ofMinutes(2);

  /**
   * A finished timeline, as timeline.js draws it. Positions run from 0 at the left to 1 at the
   * right.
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

  /** A section of the axis between two positions. */
  public record Range(double from, double to) {}

  /**
   * A row of the timeline.
   *
   * @param kind what the lane shows, such as {@code coding}, {@code deploy} or {@code runs}. In a
   *     {@code change} lane, each bar's {@code level} names a phase, such as {@code review}
   * @param value the lane's duration or count, as text
   */
  public record Lane(String kind, Label label, String value, boolean longest, List<Bar> bars) {}

  /**
   * The text of a lane or a step, with an optional second line, and an optional link in the format
   * that {@link TracePage} describes.
   */
  public record Label(String text, String detail, String link) {
    Label(String text) {
      this(text, "", "");
    }

    Label(String text, String detail) {
      this(text, detail, "");
    }
  }

  /**
   * A bar in a lane, which shows a wait, a CI run or a point in time. It is clipped to the axis.
   */
  public record Bar(
      double from,
      double to,
      String level,
      String title,
      boolean running,
      boolean cutLeft,
      boolean cutRight) {}

  /**
   * An entry in the timeline's chronological list of events.
   *
   * @param gap the time since the previous step
   */
  public record Step(String time, String gap, Label label, String level) {}

  /** A time span to draw. A span without an end is still running. */
  record Period(Instant from, @Nullable Instant to, String level, String title) {}

  private record Track(
      String kind, Label label, String value, boolean longest, List<Period> periods) {}

  private record Moment(Instant at, Label label, String level) {}

  private final Wording wording;
  private final List<Track> tracks = new ArrayList<>();
  private final List<Moment> moments = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Instant> focusedTimes = new ArrayList<>();

  TimelineBuilder(Wording wording) {
    this.wording = wording;
  }

  /**
   * Makes the axis include a time, where null means now. The axis is sized to the times passed to
   * this method, and a bar that reaches far beyond them is clipped.
   */
  void focusOn(@Nullable Instant time) {
    focusedTimes.add(time == null ? wording.now() : time);
  }

  void addLane(String kind, Label label, String value, boolean longest, List<Period> periods) {
    tracks.add(new Track(kind, label, value, longest, periods));
  }

  /** Adds a lane with a single wait. A null end means that the wait is ongoing. */
  void addWait(String kind, Label label, Instant from, @Nullable Instant to) {
    addLane(kind, label, List.of(period(from, to)));
  }

  /**
   * Adds a lane whose value is the total time that its periods cover, counting overlaps once. The
   * periods must be sorted by their start.
   */
  void addLane(String kind, Label label, List<Period> periods) {
    long seconds = 0;
    Instant covered = periods.get(0).from;
    for (Period period : periods) {
      seconds += Wording.seconds(Collections.max(List.of(covered, period.from)), endOf(period));
      covered = Collections.max(List.of(covered, endOf(period)));
    }
    boolean isRunning = periods.stream().anyMatch(period -> period.to == null);
    addLane(
        kind,
        label,
        Numbers.duration((double) seconds) + (isRunning ? " so far" : ""),
        false,
        periods);
  }

  Period period(Instant from, @Nullable Instant to) {
    return new Period(
        from, to, "", wording.time(from) + " to " + (to == null ? "now" : wording.time(to)));
  }

  /** Adds a step, unless its time is unknown. Steps of the same time keep their order. */
  void addStep(@Nullable Instant at, String level, Label label) {
    if (at != null) {
      moments.add(new Moment(at, label, level));
    }
  }

  void addStep(@Nullable Instant at, String text) {
    addStep(at, "", new Label(text));
  }

  void addNote(String note) {
    notes.add(note);
  }

  /** Lays out the timeline. {@link #focusOn} must have been called at least once. */
  Drawing draw() {
    TimeAxis axis = axis();
    List<Lane> lanes = new ArrayList<>();
    for (Track track : tracks) {
      List<Bar> bars = track.periods.stream().map(period -> bar(period, axis)).toList();
      lanes.add(new Lane(track.kind, track.label, track.value, track.longest, bars));
    }
    List<String> allNotes = new ArrayList<>(notes);
    if (lanes.stream()
        .flatMap(lane -> lane.bars.stream())
        .anyMatch(bar -> bar.cutLeft || bar.cutRight)) {
      allNotes.add("A bar that fades out reaches beyond the drawing. Its label has the full time.");
    }
    if (!axis.shadesWeekends()) {
      allNotes.add("Weekends are too narrow to shade at this scale.");
    }
    String span = wording.time(axis.from()) + " to " + wording.time(axis.to());
    return new Drawing(span, axis.ticks(), axis.weekends(), lanes, steps(), allNotes);
  }

  private TimeAxis axis() {
    Instant first = Collections.min(focusedTimes);
    Instant last = Collections.max(focusedTimes);
    Duration focus = Collections.max(List.of(Duration.between(first, last), MIN_LENGTH));
    List<Instant> times = new ArrayList<>(List.of(first, first.plus(focus)));
    // Bars outside the focused span may extend the axis by up to that span's length on each side.
    Instant min = first.minus(focus);
    Instant max = first.plus(focus.multipliedBy(2));
    List<Instant> barEnds =
        tracks.stream()
            .flatMap(track -> track.periods.stream())
            .flatMap(period -> Stream.of(period.from, endOf(period)))
            .toList();
    barEnds.stream().filter(time -> !time.isBefore(min) && !time.isAfter(max)).forEach(times::add);
    // A bar that is cut off keeps a visible stub.
    Duration stub = focus.dividedBy(10);
    return new TimeAxis(
        Collections.min(times)
            .minus(barEnds.stream().anyMatch(min::isAfter) ? stub : Duration.ZERO),
        Collections.max(times)
            .plus(barEnds.stream().anyMatch(max::isBefore) ? stub : Duration.ZERO),
        wording.zone());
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
    return Collections.max(List.of(period.from, period.to == null ? wording.now() : period.to));
  }

  private List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    Instant previousTime = null;
    for (Moment moment : moments.stream().sorted(Comparator.comparing(Moment::at)).toList()) {
      boolean isLater = previousTime != null && Wording.seconds(previousTime, moment.at) > 0;
      String gap = isLater ? "+" + Wording.duration(previousTime, moment.at) : "";
      steps.add(new Step(wording.time(moment.at), gap, moment.label, moment.level));
      previousTime = moment.at;
    }
    return steps;
  }
}
