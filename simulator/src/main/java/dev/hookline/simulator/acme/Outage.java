package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.User;
import java.time.Instant;
import java.util.function.Consumer;

/** Simulates a change that breaks production, the resulting incident, and the recovery. */
final class Outage {

  enum Recovery {
    ROLLBACK,
    REVERT,
    HOTFIX
  }

  /**
   * The titles of the pull requests and the incident issue that an outage creates.
   *
   * @param cause the title of the faulty change
   * @param symptom the title of the incident
   * @param fix the title of the repairing change; unused for a revert
   */
  record Titles(String cause, String symptom, String fix) {}

  private final AcmeService service;
  private final Scheduler scheduler;
  private final Recovery recovery;
  private final Titles titles;
  private User author;
  private CodeChange faultyChange;
  private String lastGoodSha;

  Outage(AcmeService service, Recovery recovery, Titles titles) {
    this.service = service;
    this.scheduler = service.company.scheduler;
    this.recovery = recovery;
    this.titles = titles;
  }

  /** Opens the pull request of the faulty change, which sets off the rest of the outage. */
  void start(Instant at) {
    author = scheduler.pick(service.team);
    faultyChange = change(titles.cause()).onMerged(this::deployFaultyChange);
    faultyChange.startUrgently(at, titles.cause());
  }

  private void deployFaultyChange(Instant mergedAt) {
    lastGoodSha = service.deployer.liveSha();
    deployHead(
        mergedAt.plusSeconds(300), liveAt -> scheduler.at(liveAt.plusSeconds(900), this::respond));
  }

  private void respond(Instant at) {
    SimulatedIssue incident =
        service.repository.titledIssue(
            author, at, titles.symptom(), null, "incident", service.profile.name());
    Consumer<Instant> closeIncident =
        liveAt -> scheduler.at(liveAt.plusSeconds(300), now -> incident.close(author, now));
    switch (recovery) {
      case ROLLBACK -> {
        scheduler.at(
            at.plusSeconds(300),
            now -> service.deployer.deployNow(now, lastGoodSha, closeIncident));
        repair(at.plusSeconds(3600), titles.fix(), liveAt -> {});
      }
      case REVERT -> repair(at.plusSeconds(900), revertMessage(), closeIncident);
      case HOTFIX -> {
        String message = titles.fix() + "\n\nFixes #" + incident.number();
        repair(at.plusSeconds(3600), message, closeIncident);
      }
    }
  }

  private String revertMessage() {
    return "Revert \"%s\"\n\nReverts %s#%d"
        .formatted(
            titles.cause(), service.repository.fullName(), faultyChange.pullRequest().number());
  }

  private void repair(Instant at, String message, Consumer<Instant> onLive) {
    CodeChange change =
        change(message).onMerged(mergedAt -> deployHead(mergedAt.plusSeconds(60), onLive));
    scheduler.at(at, now -> change.startUrgently(now, message));
  }

  private void deployHead(Instant at, Consumer<Instant> onLive) {
    scheduler.at(at, now -> service.deployer.deployNow(now, service.repository.head(), onLive));
  }

  private CodeChange change(String message) {
    String branch = WorkTopic.slug(message.split("\n", 2)[0]);
    return new CodeChange(service, author, branch, service.profile.file("main"));
  }
}
