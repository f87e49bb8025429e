package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraStatus;
import dev.hookline.simulator.organisation.Scheduler;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The pull requests about one topic, one after the other, and perhaps a ticket for them. */
final class WorkItem {

  private static final List<String> PRIORITIES = List.of("Medium", "High", "Low");

  private final Scheduler time;
  private final Topic topic;
  private final List<AcmeService> services;
  private final AcmeService service;
  private final User author;
  private @Nullable JiraIssue ticket;
  private @Nullable SimulatedIssue issue;

  /**
   * Prepares a task.
   *
   * @param services more than one if it changes their shared library
   */
  WorkItem(Scheduler time, Topic topic, List<AcmeService> services, User author) {
    this.time = time;
    this.topic = topic;
    this.services = services;
    this.service = services.get(0);
    this.author = author;
  }

  /** Writes the ticket, in Jira or at GitHub. */
  void report(Instant at) {
    User reporter = time.any(service.team);
    if (service.jira == null) {
      issue = service.repository.titledIssue(reporter, at, topic.summary(), topic.type());
    } else {
      ticket =
          service.jira.titledIssue(
              reporter, at, topic.summary(), topic.type(), time.any(PRIORITIES));
    }
  }

  void start(Instant at) {
    if (ticket != null) {
      ticket.assign(owner(), at, owner());
      ticket.transition(owner(), at, JiraStatus.IN_PROGRESS);
    }
    write(at, 0);
  }

  private void write(Instant at, int index) {
    boolean isLast = index == topic.changes().size() - 1;
    String message = topic.changes().get(index);
    String branch = AcmeService.slug(message);
    if (ticket != null && time.chance(0.65)) {
      message = ticket.key() + ": " + message;
    } else if (ticket != null) {
      branch = ticket.key().toLowerCase(Locale.ROOT) + "-" + branch;
    } else if (issue != null) {
      message += "\n\nFixes #" + issue.number();
    }
    String file =
        services.size() > 1
            ? "libs/pricing/" + AcmeService.slug(topic.part()) + ".ts"
            : service.file(topic.part());
    new CodeChange(time, service, author.isBot() ? author : owner(), branch, message, file)
        .start(
            at,
            ready -> {
              if (ticket != null && isLast) {
                ticket.transition(owner(), ready, JiraStatus.IN_REVIEW);
              }
            },
            merged -> {
              services.forEach(one -> one.merged(merged));
              if (isLast) {
                resolve(merged);
              } else {
                time.afterWork(merged, Duration.ofHours(3), next -> write(next, index + 1));
              }
            });
  }

  private void resolve(Instant at) {
    if (ticket != null) {
      ticket.resolve(owner(), at);
    } else if (issue != null) {
      issue.close(owner(), at);
    }
  }

  /** The author, or else a member of the team: for a bot, and for somebody who has left. */
  private User owner() {
    return service.team.contains(author) ? author : service.team.get(0);
  }
}
