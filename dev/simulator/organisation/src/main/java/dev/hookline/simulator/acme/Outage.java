package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.Scheduler;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.User;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A change that breaks production, the incident, and the recovery.
 *
 * @param cause the title of the change
 * @param symptom the title of the incident
 * @param fix the title of the change that repairs it; unused for a revert
 */
record Outage(
    Scheduler time,
    AcmeService service,
    Recovery recovery,
    String cause,
    String symptom,
    String fix) {

  enum Recovery {
    ROLLBACK,
    REVERT,
    HOTFIX
  }

  void start(Instant at) {
    User who = time.any(service.team);
    change(who, cause)
        .rush(
            at,
            faulty -> {
              String good = service.liveSha();
              deployHead(
                  at.plusSeconds(1500),
                  live -> time.at(live.plusSeconds(900), t -> respond(who, t, faulty, good)));
            });
  }

  private void respond(User who, Instant at, SimulatedPullRequest faulty, String goodSha) {
    SimulatedIssue issue =
        service.repository.titledIssue(who, at, symptom, null, "incident", service.profile.name());
    Consumer<Instant> close = live -> time.at(live.plusSeconds(300), t -> issue.close(who, t));
    String revert =
        "Revert \"%s\"\n\nReverts %s/%s#%d"
            .formatted(cause, AcmeHistory.ORG, service.repository.name(), faulty.number());
    switch (recovery) {
      case ROLLBACK -> {
        time.at(at.plusSeconds(300), t -> service.deploy(t, goodSha, close));
        repair(who, at.plusSeconds(3600), fix, live -> {});
      }
      case REVERT -> repair(who, at.plusSeconds(900), revert, close);
      case HOTFIX -> repair(who, at.plusSeconds(3600), fix + "\n\nFixes #" + issue.number(), close);
    }
  }

  private void repair(User who, Instant at, String message, Consumer<Instant> next) {
    time.at(at, t -> change(who, message).rush(t, merged -> deployHead(t.plusSeconds(1260), next)));
  }

  private void deployHead(Instant at, Consumer<Instant> next) {
    time.at(at, t -> service.deploy(t, service.repository.head(), next));
  }

  private CodeChange change(User who, String message) {
    String branch = AcmeService.slug(message.split("\n", 2)[0]);
    return new CodeChange(time, service, who, branch, message, service.file("main"));
  }
}
