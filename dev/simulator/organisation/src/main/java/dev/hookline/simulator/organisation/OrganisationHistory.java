package dev.hookline.simulator.organisation;

import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Simulates a company: changes with their reviews, builds and deployments, incidents, and Jira
 * issues. The same settings give the same webhooks, in time order, in constant memory. By default
 * 12 people with 3 repositories send about 600 webhooks in 30 days.
 */
public final class OrganisationHistory {

  /** The days that {@link #recentShare} speaks of. */
  public static final Duration RECENT = Duration.ofDays(3);

  /** How many webhooks are enough to find out how many follow from one change. */
  private static final double SAMPLE = 10_000;

  private final long seed;
  private final Instant end;
  private Duration span = Duration.ofDays(30);
  private int people = 12;
  private int repositories = 3;
  private int jobs = 1;
  private long events = 600;
  private double recentShare;

  /** Creates a history that ends at {@code end}. Another seed or end changes all ids. */
  public OrganisationHistory(long seed, Instant end) {
    this.seed = seed;
    this.end = end.truncatedTo(SECONDS);
  }

  /** Sets the time from the first webhook to the end. */
  public OrganisationHistory span(Duration duration) {
    span = duration;
    return this;
  }

  /** Sets the size of the company: at least 2 people and 1 repository. */
  public OrganisationHistory size(int newPeople, int newRepositories) {
    require(newPeople >= 2 && newRepositories >= 1, "at least 2 people and 1 repository");
    people = newPeople;
    repositories = newRepositories;
    return this;
  }

  /**
   * Sets the number of webhooks.
   *
   * @param number is met within about 10 percent
   * @param jobsOfBuild at least 1. With 1, 30 webhooks belong to a pull request; with 6, 70.
   */
  public OrganisationHistory events(long number, int jobsOfBuild) {
    require(number >= 1 && jobsOfBuild >= 1, "at least 1 webhook and 1 job");
    events = number;
    jobs = jobsOfBuild;
    return this;
  }

  /** Sets the share of webhooks in the last 3 days, such as 0.5. 0: as many as on other days. */
  public OrganisationHistory recentShare(double share) {
    recentShare = share;
    return this;
  }

  /** Passes each webhook to the consumer in time order, and returns the counts by event type. */
  public SortedMap<String, Long> play(Consumer<Webhook> webhooks) {
    SortedMap<String, Long> counts = new TreeMap<>();
    webhooks()
        .forEach(
            webhook -> {
              counts.merge(webhook.eventType(), 1L, Long::sum);
              webhooks.accept(webhook);
            });
    return counts;
  }

  /** The webhooks in order of time. They are made as the stream is read. */
  public Stream<Webhook> webhooks() {
    Instant start = end.minus(span);
    Instant recent = end.minus(RECENT).isAfter(start) ? end.minus(RECENT) : start;
    double hours = workingHours(start, end);
    double share = recentShare > 0 ? recentShare : workingHours(recent, end) / hours;
    double scale = Math.max(1, events / SAMPLE);
    Period early = new Period(start, recent, events * (1 - share) / scale);
    Period late = new Period(recent, end, events * share / scale);
    fit(early, late);
    early.changes *= scale;
    late.changes *= scale;
    return play(early, late);
  }

  /** Repeats the simulation until each period has the requested number of webhooks. */
  private void fit(Period early, Period late) {
    // A share that was asked for is a minimum: the late period gets a little more than it should.
    double surplus = recentShare > 0 ? 0.05 : 0;
    for (int round = 0; round < 50; round++) {
      early.sent = 0;
      late.sent = 0;
      play(early, late)
          .forEach(webhook -> (webhook.at().isBefore(late.from) ? early : late).sent++);
      boolean earlyFits = early.isCloseTo(1 - surplus);
      if (late.isCloseTo(1 + surplus) && earlyFits) {
        return;
      }
    }
  }

  private Stream<Webhook> play(Period early, Period late) {
    Scheduler time = new Scheduler(seed, end);
    List<Webhook> sent = new ArrayList<>();
    long id =
        new SplittableRandom(seed ^ end.getEpochSecond()).nextLong(SimulatedOrganisation.MAX_ID);
    SimulatedOrganisation organisation = new SimulatedOrganisation("acme", id, sent::add);
    PlayedCompany company =
        new PlayedCompany(organisation, time, early.from, people, repositories, jobs);
    for (Period period : List.of(early, late)) {
      double changesPerHour = period.changes / workingHours(period.from, period.to);
      time.at(period.from, at -> company.work(at, period.to, changesPerHour));
    }
    Stream<List<Webhook>> steps =
        Stream.generate(
                () -> {
                  sent.clear();
                  return time.runNext() ? List.copyOf(sent) : null;
                })
            .takeWhile(Objects::nonNull);
    return Stream.concat(Stream.of(List.copyOf(sent)), steps).flatMap(List::stream);
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw new IllegalArgumentException("a history needs " + rule);
    }
  }

  private static double workingHours(Instant from, Instant to) {
    return Stream.iterate(from, hour -> hour.isBefore(to), hour -> hour.plus(1, HOURS))
        .filter(Scheduler::isWorkingHour)
        .count();
  }

  /** A part of the history in which changes start evenly. */
  private static final class Period {
    final Instant from;
    final Instant to;
    final double events;
    double changes;
    double sent;

    Period(Instant from, Instant to, double events) {
      this.from = from;
      this.to = to;
      this.events = Math.max(1, events);
      this.changes = events / 30;
    }

    /** Compares what was sent with the plan, and corrects the changes if the ratio is wrong. */
    boolean isCloseTo(double wanted) {
      double ratio = Math.max(1, sent) / events;
      boolean close = Math.abs(ratio - wanted) <= 0.05;
      changes *= close ? 1 : wanted / ratio;
      return close;
    }
  }
}
