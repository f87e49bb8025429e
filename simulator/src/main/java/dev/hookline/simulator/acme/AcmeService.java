package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simulated service, with its team, its CI builds and its deployments. */
final class AcmeService {

  final AcmeCompany company;
  final ServiceProfile profile;
  final SimulatedRepository repository;
  final List<User> team;
  final CiRunner ci;
  final Deployer deployer;

  /** The team's Jira project, or null if the team uses GitHub issues. */
  final @Nullable JiraProject jira;

  /**
   * The person who reviews all pull requests except their own, or null if the team shares the
   * reviews.
   */
  @Nullable User codeOwner;

  /** The median working time until the first review. */
  Duration pickupTime = Duration.ofMinutes(150);

  AcmeService(
      AcmeCompany company,
      ServiceProfile profile,
      SimulatedRepository repository,
      @Nullable JiraProject jira,
      List<User> team) {
    this.company = company;
    this.profile = profile;
    this.repository = repository;
    this.jira = jira;
    this.team = team;
    this.ci = new CiRunner(company, profile, repository);
    this.deployer = new Deployer(company, profile, repository);
  }

  /** Returns a member of the team other than the author. */
  User reviewerFor(User author) {
    if (codeOwner != null && codeOwner != author) {
      return codeOwner;
    }
    return company.scheduler.pick(team.stream().filter(member -> member != author).toList());
  }
}
