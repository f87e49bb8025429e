package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraStatus;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the work on one {@link WorkTopic}: an optional ticket, followed by one or more pull
 * requests in sequence.
 */
final class WorkItem {

  private static final List<String> PRIORITIES = List.of("Medium", "High", "Low");
  private static final Map<String, String> LABELS = Map.of("Bug", "bug", "Story", "enhancement");

  private final WorkTopic topic;
  private final List<AcmeService> services;
  private final AcmeService service;
  private final Scheduler scheduler;
  private final User author;
  private @Nullable JiraIssue jiraIssue;
  private @Nullable SimulatedIssue gitHubIssue;

  /**
   * Creates a work item that has not started.
   *
   * @param services the affected services; more than one if the work changes a library that they
   *     share
   */
  WorkItem(WorkTopic topic, List<AcmeService> services, User author) {
    this.topic = topic;
    this.services = services;
    this.service = services.get(0);
    this.scheduler = service.company.scheduler;
    this.author = author;
  }

  /** Creates the ticket, in Jira or at GitHub. */
  void createTicket(Instant at) {
    User reporter = scheduler.pick(service.team);
    if (service.jira == null || service.company.sometimes(0.25)) {
      gitHubIssue = service.repository.titledIssue(reporter, at, topic.summary(), topic.type());
    } else {
      String priority = scheduler.pick(PRIORITIES);
      jiraIssue =
          service.jira.titledIssue(
              reporter, at, topic.summary(), topic.type(), priority, topic.epic());
    }
  }

  void start(Instant at) {
    if (jiraIssue != null) {
      jiraIssue.assign(owner(), at, owner());
      jiraIssue.transition(owner(), at, JiraStatus.IN_PROGRESS);
    } else if (gitHubIssue != null && service.company.sometimes(0.8)) {
      gitHubIssue.comment(owner(), at);
    }
    startChange(at, 0);
  }

  private void startChange(Instant at, int index) {
    String message = topic.changes().get(index);
    String branch = WorkTopic.slug(message);
    if (jiraIssue != null && scheduler.chance(0.65)) {
      message = jiraIssue.key() + ": " + message;
    } else if (jiraIssue != null) {
      branch = jiraIssue.key().toLowerCase(Locale.ROOT) + "-" + branch;
    } else if (gitHubIssue != null) {
      message += "\n\nFixes #" + gitHubIssue.number();
    }
    String file =
        services.size() > 1
            ? "libs/pricing/" + WorkTopic.slug(topic.part()) + ".ts"
            : service.profile.file(topic.part());
    CodeChange change = new CodeChange(service, author.isBot() ? author : owner(), branch, file);
    change
        .onReady(now -> changeIsReady(change, now, index))
        .onMerged(now -> changeIsMerged(now, index))
        .start(at, message);
  }

  private void changeIsReady(CodeChange change, Instant at, int index) {
    change.pullRequest().labelSilently(LABELS.getOrDefault(topic.type(), "maintenance"));
    if (jiraIssue != null && isLastChange(index)) {
      jiraIssue.transition(owner(), at, JiraStatus.IN_REVIEW);
    }
  }

  private void changeIsMerged(Instant at, int index) {
    services.forEach(affected -> affected.deployer.schedule(at));
    if (!isLastChange(index)) {
      scheduler.afterWork(at, Duration.ofHours(3), now -> startChange(now, index + 1));
    } else if (jiraIssue != null) {
      resolve(jiraIssue, at);
    } else if (gitHubIssue != null) {
      gitHubIssue.close(owner(), at);
    }
  }

  private void resolve(JiraIssue issue, Instant at) {
    issue.resolve(owner(), at);
    if (service.company.sometimes(0.08)) {
      scheduler.afterWork(at, Duration.ofHours(20), now -> reopen(issue, now));
    }
  }

  private void reopen(JiraIssue issue, Instant at) {
    issue.reopen(service.reviewerFor(owner()), at);
    scheduler.afterWork(at, Duration.ofHours(5), now -> resolve(issue, now));
  }

  private boolean isLastChange(int index) {
    return index == topic.changes().size() - 1;
  }

  /** Returns the author, or a member of the team if the author is a bot or has left. */
  private User owner() {
    return service.team.contains(author) ? author : service.team.get(0);
  }
}
