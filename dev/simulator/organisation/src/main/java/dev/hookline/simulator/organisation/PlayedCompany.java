package dev.hookline.simulator.organisation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The people, bots and products of a played history, and the changes that they start. */
final class PlayedCompany {

  private static final List<String> TOPICS =
      List.of("shop", "search", "payments", "accounts", "shipping", "stock", "prices", "mail");
  private static final List<String> NAMES =
      List.of("ada", "barbara", "clara", "donald", "edsger", "frances", "grace", "hedy");
  private static final List<String> TASKS =
      List.of("fix-login", "speed-up-export", "add-audit-log", "update-libraries", "tidy-tests");

  private static final int PEOPLE_PER_TEAM = 6;

  private final Scheduler time;
  private final List<Product> products = new ArrayList<>();
  private final List<User> agents;
  private final User reviewBot;
  private double due = 0.5;
  private long changes;

  PlayedCompany(
      SimulatedOrganisation organisation,
      Scheduler time,
      Instant at,
      int people,
      int repositories,
      int jobs) {
    this.time = time;
    this.agents =
        List.of(
            organisation.bot("dependabot[bot]"),
            organisation.bot("Copilot"),
            organisation.bot("claude[bot]"));
    this.reviewBot = organisation.bot("copilot-pull-request-reviewer[bot]");
    int teams = Math.max(1, people / PEOPLE_PER_TEAM);
    List<List<User>> members = new ArrayList<>();
    List<JiraProject> projects = new ArrayList<>();
    for (int i = 0; i < teams; i++) {
      Team team = organisation.team(name(TOPICS, i));
      members.add(new ArrayList<>());
      for (int person = i; person < people; person += teams) {
        User user = organisation.user(name(NAMES, person));
        members.get(i).add(user);
        team.add(user, at);
      }
      projects.add(organisation.jiraProject(name(TOPICS, i).toUpperCase(Locale.ROOT)));
    }
    for (int i = 0; i < repositories; i++) {
      SimulatedRepository repository = organisation.repository(name(TOPICS, i));
      int team = i % teams;
      products.add(new Product(repository, projects.get(team), members.get(team), time, jobs));
    }
  }

  /** Starts changes evenly over the working hours of a period. */
  void work(Instant at, Instant end, double changesPerHour) {
    if (at.isBefore(end)) {
      due += Scheduler.isWorkingHour(at) ? changesPerHour : 0;
      for (; due >= 1; due--) {
        time.at(at.plusSeconds(time.below(3600)), this::startChange);
      }
      time.at(at.plusSeconds(3600), next -> work(next, end, changesPerHour));
    }
  }

  /** Starts a change in one of the products, sometimes by a bot, and sometimes asks a question. */
  private void startChange(Instant at) {
    Product product = time.any(products);
    User author = time.any(time.chance(0.15) ? agents : product.team);
    String branch = time.any(TASKS) + "-" + ++changes;
    new PlayedChange(product, time, author, reviewBot, branch).start(at);
    if (time.chance(0.15)) {
      User reporter = time.any(product.team);
      SimulatedIssue issue = product.repository.issue(reporter, at, "Bug");
      User who = product.colleague(reporter);
      time.atWork(at, Duration.ofHours(5), t -> issue.comment(who, t));
      time.atWork(at, Duration.ofDays(3), t -> issue.close(who, t));
    }
  }

  private static String name(List<String> names, int index) {
    int round = index / names.size();
    return names.get(index % names.size()) + (round == 0 ? "" : round + 1);
  }
}
