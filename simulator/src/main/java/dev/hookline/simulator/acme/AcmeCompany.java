package dev.hookline.simulator.acme;

import static java.util.Objects.requireNonNull;

import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The simulated company, which has people, bots and services, and schedules their everyday work.
 */
final class AcmeCompany {

  private static final List<String> LIBRARIES =
      List.of("opentelemetry", "protobuf", "grpc", "sentry", "aws-sdk", "redis");

  /** The services that share the {@code libs/pricing} library. */
  private static final List<String> PRICING_USERS = List.of("cart", "checkout");

  final Scheduler scheduler;
  final Practices practices;
  final SimulatedOrganisation organisation;
  final User dependabot;

  private final Instant start;
  private final List<User> agents;
  private final Map<String, AcmeService> services = new LinkedHashMap<>();
  private final Map<String, List<User>> teams = new HashMap<>();
  private final Map<String, SimulatedRepository> repositories = new HashMap<>();
  private final Map<String, JiraProject> jiraProjects = new HashMap<>();
  private int branches;

  /** Creates a company without services, whose work begins at {@code start}. */
  AcmeCompany(
      SimulatedOrganisation organisation, Scheduler scheduler, Practices practices, Instant start) {
    this.organisation = organisation;
    this.scheduler = scheduler;
    this.practices = practices;
    this.start = start;
    this.dependabot = organisation.bot("dependabot[bot]");
    this.agents = List.of(organisation.bot("Copilot"), organisation.bot("claude[bot]"));
  }

  /** Adds a service. Its repository, Jira project and team are created unless they exist. */
  AcmeService addService(ServiceProfile profile, List<String> teamLogins) {
    SimulatedRepository repository =
        repositories.computeIfAbsent(profile.repository(), organisation::repository);
    JiraProject jira =
        profile.jiraProject() == null
            ? null
            : jiraProjects.computeIfAbsent(profile.jiraProject(), organisation::jiraProject);
    List<User> team =
        teams.computeIfAbsent(
            profile.team(),
            name -> new ArrayList<>(teamLogins.stream().map(organisation::user).toList()));
    AcmeService service = new AcmeService(this, profile, repository, jira, team);
    services.put(profile.name(), service);
    return service;
  }

  AcmeService service(String name) {
    return requireNonNull(services.get(name), name);
  }

  Collection<AcmeService> services() {
    return services.values();
  }

  List<AcmeService> pricingUsers() {
    return PRICING_USERS.stream().map(this::service).toList();
  }

  User reviewBot() {
    return agents.get(0);
  }

  /**
   * Returns true with the given probability, to decide whether an optional step happens. It is
   * always false with {@link Practices#DEMO}.
   */
  boolean sometimes(double probability) {
    return practices.isVaried() && scheduler.chance(probability);
  }

  /**
   * Appends a counter to a branch name to make it unique. The demo leaves the name unchanged,
   * because it merges every branch and so can reuse names.
   */
  String branchName(String name) {
    return practices.isVaried() ? name + "_" + ++branches : name;
  }

  void scheduleWork() {
    services().forEach(service -> scheduleWork(service, start, new ArrayList<>()));
  }

  /**
   * Schedules a service's tasks from the given time on. Working time is divided into equal
   * intervals, and one task starts at a random time in each, so that every quarter has a similar
   * number of tasks.
   */
  private void scheduleWork(AcmeService service, Instant from, List<WorkTopic> unusedTopics) {
    int seconds = (int) (Scheduler.WORKING_WEEK.toSeconds() / service.profile.tasksPerWeek());
    if (unusedTopics.isEmpty()) {
      unusedTopics.addAll(WorkTopic.allOf(service.profile));
    }
    WorkTopic topic = unusedTopics.remove(scheduler.randomInt(unusedTopics.size()));
    scheduler.at(
        Scheduler.plusWork(from, Duration.ofSeconds(scheduler.randomInt(seconds))),
        at -> startTask(service, topic, at));
    scheduler.at(
        Scheduler.plusWork(from, Duration.ofSeconds(seconds)),
        next -> scheduleWork(service, next, unusedTopics));
  }

  private void startTask(AcmeService service, WorkTopic topic, Instant at) {
    if (scheduler.chance(practices.botShare())) {
      updateLibrary(service, at);
      return;
    }
    User author =
        scheduler.chance(practices.botShare())
            ? scheduler.pick(agents)
            : service.team.get(scheduler.randomInt(service.team.size()));
    boolean changesPricing =
        PRICING_USERS.contains(service.profile.name()) && scheduler.chance(0.15);
    WorkItem item = new WorkItem(topic, changesPricing ? pricingUsers() : List.of(service), author);
    if (topic.changes().size() == 1 && scheduler.chance(practices.shareWithoutTicket())) {
      item.start(at);
      return;
    }
    item.createTicket(at);
    boolean staysInBacklog = topic.type().equals("Bug") && scheduler.chance(0.2);
    if (!staysInBacklog) {
      scheduler.afterWork(at, Duration.ofHours(12), item::start);
    }
  }

  private void updateLibrary(AcmeService service, Instant at) {
    long week = Duration.between(start, at).toDays() / 7;
    String title =
        "Bump %s from 2.%d.0 to 2.%d.0".formatted(scheduler.pick(LIBRARIES), week, week + 1);
    WorkTopic topic = new WorkTopic("Task", title, List.of(title), "dependencies");
    new WorkItem(topic, List.of(service), dependabot).start(at);
  }
}
