package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.Tables.RejectedRow;
import dev.hookline.clients.gateway.Outcome;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Every accepted delivery that cannot become a row is reported in {@code v_rejected_events}, once
 * for each of its records in the log. Nothing else is reported there.
 *
 * <p>A 202 means that the attempt was written to the log, a 200 that an earlier attempt was. An
 * attempt with an unknown outcome may have been written. Rejects are not deduplicated: each
 * unreadable record is one.
 *
 * <p>The senders' only unreadable body is JSON with a text in place of an object, for which
 * docs/hourly-metrics.md has one reason.
 */
public final class RejectedComplete implements Checker {

  private static final int TAKEN = 202;
  private static final String REASON = "unreadable_payload";

  @Override
  public String name() {
    return "RejectedComplete";
  }

  @Override
  public List<Violation> check(Observations observed) {
    History history = observed.history();
    Map<String, List<RejectedRow>> told = new TreeMap<>();
    for (RejectedRow row : observed.tables().rejected()) {
      told.computeIfAbsent(row.identity(), any -> new ArrayList<>()).add(row);
    }
    Set<String> rows = new HashSet<>();
    observed.tables().events().forEach(row -> rows.add(row.identity()));
    observed.tables().physical().forEach(row -> rows.add(row.identity()));
    List<Violation> violations = new ArrayList<>();
    for (Intent intent : history.intents()) {
      if (intent.fate() == Fate.REJECTED) {
        List<RejectedRow> its = told.getOrDefault(intent.identity(), List.of());
        told.remove(intent.identity());
        number(history.attempts(intent.identity()), intent.identity(), its, violations);
        contents(intent, its, violations);
        if (rows.contains(intent.identity())) {
          violations.add(
              new Violation(name(), intent.identity(), "is a row though it cannot be read"));
        }
      }
    }
    told.forEach(
        (identity, its) ->
            violations.add(
                new Violation(name(), identity, "must not be rejected and was: " + its)));
    return violations;
  }

  private void number(
      List<Attempt> attempts, String identity, List<RejectedRow> its, List<Violation> all) {
    long taken = attempts.stream().filter(one -> one.status() == TAKEN).count();
    long unknown = attempts.stream().filter(one -> one.outcome() == Outcome.UNKNOWN).count();
    boolean acknowledged = attempts.stream().anyMatch(one -> one.outcome() == Outcome.OK);
    long least = Math.max(taken, acknowledged ? 1 : 0);
    long most = Math.max(least, taken + unknown);
    if (its.size() < least || its.size() > most) {
      all.add(
          new Violation(
              name(),
              identity,
              "must be reported %s and is reported %d times in v_rejected_events"
                  .formatted(
                      least == most ? least + " times" : least + " to " + most + " times",
                      its.size())));
    }
  }

  private void contents(Intent intent, List<RejectedRow> its, List<Violation> all) {
    for (RejectedRow row : its) {
      if (!row.reason().equals(REASON)) {
        all.add(
            new Violation(
                name(),
                intent.identity(),
                "must be rejected as %s and is as %s".formatted(REASON, row.reason())));
      }
      if (!row.contentHash().equals(intent.bodyHash())) {
        all.add(
            new Violation(
                name(),
                intent.identity(),
                "was sent with content "
                    + intent.bodyHash()
                    + " and rejected with "
                    + row.contentHash()));
      }
    }
  }
}
