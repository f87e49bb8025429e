package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.Scheduler;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What happens in the company: the everyday work, some incidents, and the story. */
final class Script {

  private static final Duration WORKING_WEEK = Duration.ofHours(50);

  /** More than half of the page's default time range follows it, so the median shows it. */
  private static final int LAST_WEEK_OF_REVIEWER = AcmeHistory.WEEKS - 11;

  /**
   * Week, service, recovery, cause, symptom, fix. Each of these services fails once in each
   * quarter, so that no failure rate competes with the story.
   */
  private static final String INCIDENTS =
      """
      5 | shipping | HOTFIX | Switch to version 3 of the carrier's API | No labels for parcels to Austria | Send the country code to the carrier
      7 | checkout | ROLLBACK | Validate postcodes in the address form | Customers in Ireland cannot order | Accept Irish postcodes
      10 | search | REVERT | Boost products that are in stock | Search finds nothing for two-word queries | -
      12 | products | HOTFIX | Import prices in parallel | Sale prices are missing on product pages | Keep the order of price updates
      18 | products | HOTFIX | Serve images as AVIF | Product images are missing on older iPhones | Fall back to JPEG
      22 | checkout | ROLLBACK | Preselect the last payment method | The pay button does nothing for guests | Handle guests without a saved payment method
      25 | search | REVERT | Shrink the query cache | Search takes over five seconds | -
      27 | shipping | HOTFIX | Batch the tracking updates | Tracking pages show yesterday's status | Flush the last batch of tracking updates
      """;

  private static final List<String> LIBRARIES =
      List.of("opentelemetry", "protobuf", "grpc", "sentry", "aws-sdk", "redis");

  private final AcmeCompany company;
  private final Scheduler time;
  private final Instant start;

  Script(AcmeCompany company, Instant start) {
    this.company = company;
    this.time = company.time;
    this.start = start;
  }

  void plan() {
    for (AcmeService service : company.services.values()) {
      work(service, start, new ArrayList<>());
    }
    INCIDENTS.lines().forEach(this::planIncident);
    planStory();
    planTicket();
    planFreeze();
  }

  /** Starts tasks evenly, so that each quarter has about as many. */
  private void work(AcmeService service, Instant from, List<Topic> topics) {
    int seconds = (int) (WORKING_WEEK.toSeconds() / service.profile.tasksPerWeek());
    if (topics.isEmpty()) {
      topics.addAll(Topic.allOf(service));
    }
    Topic topic = topics.remove(time.below(topics.size()));
    time.at(
        Scheduler.plusWork(from, Duration.ofSeconds(time.below(seconds))),
        at -> startTask(service, topic, at));
    time.at(
        Scheduler.plusWork(from, Duration.ofSeconds(seconds)), next -> work(service, next, topics));
  }

  private void startTask(AcmeService service, Topic topic, Instant at) {
    if (time.chance(0.04)) {
      int minor = (int) Duration.between(start, at).toDays() / 7;
      String bump =
          "Bump %s from 2.%d.0 to 2.%d.0".formatted(time.any(LIBRARIES), minor, minor + 1);
      Topic update = new Topic("Task", bump, List.of(bump), "dependencies");
      new WorkItem(time, update, List.of(service), company.dependabot).start(at);
      return;
    }
    User author =
        time.chance(0.04)
            ? time.any(company.agents)
            : service.team.get(time.below(service.team.size()));
    boolean shared =
        List.of("cart", "checkout").contains(service.profile.name()) && time.chance(0.15);
    WorkItem task = new WorkItem(time, topic, shared ? pricingUsers() : List.of(service), author);
    if (topic.changes().size() == 1 && time.chance(0.65)) {
      task.start(at);
      return;
    }
    task.report(at);
    boolean staysInBacklog = topic.type().equals("Bug") && time.chance(0.2);
    if (!staysInBacklog) {
      time.afterWork(at, Duration.ofHours(12), task::start);
    }
  }

  private List<AcmeService> pricingUsers() {
    return List.of(company.service("cart"), company.service("checkout"));
  }

  private void planIncident(String line) {
    String[] cells = line.split(" \\| ", -1);
    Outage incident =
        new Outage(
            time,
            company.service(cells[1]),
            Outage.Recovery.valueOf(cells[2]),
            cells[3],
            cells[4],
            cells[5]);
    time.at(during(Integer.parseInt(cells[0]), 1 + time.below(3)), incident::start);
  }

  /** Priya reviews nearly all of payments. When she leaves, Tomas inherits that beside his work. */
  private void planStory() {
    AcmeService payments = company.service("payments");
    User priya = payments.team.get(0);
    User tomas = payments.team.get(1);
    payments.codeOwner = priya;
    planTask(
        during(LAST_WEEK_OF_REVIEWER, 1),
        "Task | Priya leaves on Friday: hand over the reviews of payments"
            + " | Make Tomas the only code owner, as Priya leaves",
        List.of(payments),
        priya);
    time.at(
        during(LAST_WEEK_OF_REVIEWER, 5),
        at -> {
          payments.team.remove(priya);
          payments.codeOwner = tomas;
          payments.pickup = Duration.ofHours(42);
        });
  }

  /** Plans {@link AcmeHistory#TICKET}. */
  private void planTicket() {
    List<AcmeService> services = pricingUsers();
    planTask(
        during(AcmeHistory.WEEKS - 2, 3),
        "Story | Let customers pay with gift cards | Subtract gift cards from the order total"
            + " | Show the remaining balance of a gift card",
        services,
        services.get(0).team.get(0));
  }

  /** So some changes are merged and not yet live, whenever the demo runs. */
  private void planFreeze() {
    AcmeService warehouse = company.service("warehouse");
    Instant from = during(AcmeHistory.WEEKS - 1, 1);
    Instant until = during(AcmeHistory.WEEKS + 1, 0);
    time.at(from, at -> warehouse.frozenUntil = until);
    planTask(
        from,
        "Story | Count stock by scanner, to go live after the stocktake | Add scanner counts to the stock sync",
        List.of(warehouse),
        warehouse.team.get(0));
  }

  private void planTask(Instant at, String topic, List<AcmeService> services, User author) {
    WorkItem task = new WorkItem(time, Topic.parse(topic, "settings"), services, author);
    time.at(at, task::report);
    time.afterWork(at, Duration.ofHours(2), task::start);
  }

  /** The late morning of a day. Weeks count from 0, and day 0 is Monday. */
  private Instant during(int week, int day) {
    return start.plus(Duration.ofDays(7L * week + day)).plusSeconds(9 * 3600 + time.below(7200));
  }
}
