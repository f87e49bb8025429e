package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.Team;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the webhooks of a simulated company of configurable size, for tests and benchmarks.
 * Unlike {@link AcmeHistory}, it has no story but more kinds of webhooks. The same settings always
 * give the same webhooks. By default, 12 people work on 3 repositories for 30 days.
 */
public final class OrganisationHistory {

  /** The names of the repositories, and of the teams. */
  private static final List<String> AREAS =
      List.of("shop", "search", "payments", "accounts", "shipping", "stock", "prices", "mail");

  private static final List<String> LOGINS =
      List.of("ada", "barbara", "clara", "donald", "edsger", "frances", "grace", "hedy");
  private static final List<String> PARTS = List.of("API", "importer", "export job");

  private static final int PEOPLE_PER_TEAM = 6;
  private static final int TASKS_PER_OUTAGE = 15;

  /** The measured average number of webhooks per task, excluding those of CI jobs. */
  private static final int WEBHOOKS_PER_TASK = 24;

  /** The number of webhooks that each job of the CI workflow adds to a task. */
  private static final int WEBHOOKS_PER_JOB = 9;

  private final long seed;
  private final Instant end;
  private Duration span = Duration.ofDays(30);
  private int people = 12;
  private int repositories = 3;
  private int jobsPerBuild = 1;
  private long events = 600;
  private boolean hasNoise;

  /** Creates a history that ends at {@code end}. Another seed or end changes all ids. */
  public OrganisationHistory(long seed, Instant end) {
    this.seed = seed;
    this.end = end.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Sets the time from the first webhook to the end. It must include working hours. */
  public OrganisationHistory span(Duration newSpan) {
    span = newSpan;
    return this;
  }

  /**
   * Sets the size of the company. It needs at least 2 people, and at least one repository for every
   * 6 people.
   */
  public OrganisationHistory size(int newPeople, int newRepositories) {
    people = newPeople;
    repositories = newRepositories;
    return this;
  }

  /**
   * Sets the approximate number of webhooks, and the number of CI jobs per build.
   *
   * @param newEvents the target, which the history meets to within about 15 percent
   */
  public OrganisationHistory events(long newEvents, int newJobsPerBuild) {
    events = newEvents;
    jobsPerBuild = newJobsPerBuild;
    return this;
  }

  /**
   * Adds events that the delivery metrics must ignore: housekeeping workflows, epics and an
   * archived repository. Needs a span of a week or more.
   */
  public OrganisationHistory withNoise() {
    hasNoise = true;
    return this;
  }

  /** Returns the webhooks in time order. They are generated as the stream is read. */
  public Stream<Webhook> webhooks() {
    Queue<Webhook> pending = new ArrayDeque<>();
    long id =
        new SplittableRandom(seed ^ end.getEpochSecond()).nextLong(SimulatedOrganisation.MAX_ID);
    Scheduler scheduler = new Scheduler(seed, end);
    schedule(new SimulatedOrganisation(AcmeHistory.ORG, id, pending::add), scheduler);
    return Stream.generate(() -> next(pending, scheduler)).takeWhile(Objects::nonNull);
  }

  private static @Nullable Webhook next(Queue<Webhook> pending, Scheduler scheduler) {
    while (pending.isEmpty() && scheduler.runNext()) {
      // A step sends any number of webhooks.
    }
    return pending.poll();
  }

  private void schedule(SimulatedOrganisation organisation, Scheduler scheduler) {
    Instant start = end.minus(span);
    AcmeCompany company =
        new AcmeCompany(organisation, scheduler, Practices.varied(jobsPerBuild), start);
    double tasksPerService =
        (double) events / (WEBHOOKS_PER_TASK + WEBHOOKS_PER_JOB * jobsPerBuild) / repositories;
    Duration work = Scheduler.workBetween(start, end);
    double tasksPerWeek = tasksPerService * Scheduler.WORKING_WEEK.toHours() / work.toHours();
    int teams = Math.max(1, people / PEOPLE_PER_TEAM);
    for (int i = 0; i < repositories; i++) {
      String name = numbered(AREAS, i);
      String teamName = numbered(AREAS, i % teams);
      String jiraProject = teamName.toUpperCase(Locale.ROOT);
      ServiceProfile profile =
          new ServiceProfile(name, name, teamName, jiraProject, "java", tasksPerWeek, 3, PARTS);
      AcmeService service = company.addService(profile, logins(i % teams, teams));
      if (i < teams) {
        Team team = organisation.team(teamName);
        service.team.forEach(member -> team.add(member, start));
      }
      scheduleOutages(service, (int) Math.ceil(tasksPerService / TASKS_PER_OUTAGE), work);
    }
    company.scheduleWork();
    if (hasNoise) {
      new Noise(company.service(AREAS.get(0))).schedule(start, end.minus(Duration.ofDays(2)));
    }
  }

  /** Spreads outages evenly over the working time of the history. */
  private void scheduleOutages(AcmeService service, int count, Duration work) {
    Scheduler scheduler = service.company.scheduler;
    Duration interval = work.dividedBy(count);
    Instant at = Scheduler.plusWork(end.minus(span), interval.dividedBy(2));
    for (int i = 1; i <= count; i++) {
      Outage.Titles titles =
          new Outage.Titles("Tune cache " + i, "Requests time out", "Repair cache " + i);
      Outage.Recovery recovery = scheduler.pick(List.of(Outage.Recovery.values()));
      scheduler.at(at, new Outage(service, recovery, titles)::start);
      at = Scheduler.plusWork(at, interval);
    }
  }

  private List<String> logins(int team, int teams) {
    return IntStream.range(0, people)
        .filter(person -> person % teams == team)
        .mapToObj(person -> numbered(LOGINS, person))
        .toList();
  }

  /**
   * Returns the name at the index. Beyond the end of the list, the names repeat with a number
   * appended.
   */
  private static String numbered(List<String> names, int index) {
    int round = index / names.size();
    return names.get(index % names.size()) + (round == 0 ? "" : round + 1);
  }
}
