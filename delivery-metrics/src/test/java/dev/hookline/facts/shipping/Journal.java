package dev.hookline.facts.shipping;

import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * The shared state of one simulated history: its clock, its random numbers, its webhooks and the
 * record of what really happened.
 */
final class Journal {

  private record Landed(Revision commit, String title, boolean isNewWork) {}

  private record Live(Revision version, Predicate<String> isBuiltFrom, Instant at) {
    boolean runs(Revision work) {
      return version.holds().contains(work.sha()) && isBuiltFrom.test(work.path());
    }
  }

  private final Random random;
  private final List<Webhook> webhooks = new ArrayList<>();
  private final List<Landed> landed = new ArrayList<>();
  private final List<Live> versions = new ArrayList<>();
  private final List<Shipped.Rollout> rollouts = new ArrayList<>();
  final SimulatedOrganisation organisation = new SimulatedOrganisation("acme", 1, webhooks::add);
  final User author = organisation.user("ada");
  private Instant now = Instant.parse("2026-03-02T08:00:00Z");
  private long lastNumber;

  Journal(long seed) {
    random = new Random(seed);
  }

  /** Lets at least one minute pass, and at most the given number. */
  Instant advanceClock(int maxMinutes) {
    now = now.plusSeconds(60L * (1 + randomInt(maxMinutes)));
    return now;
  }

  int randomInt(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int times) {
    return randomInt(times) == 0;
  }

  long nextNumber() {
    return ++lastNumber;
  }

  /**
   * Records a merged or pushed change. Promotions, backports and manifest changes are not new work.
   *
   * @param commit what its merge or push made
   */
  void land(Revision commit, String title, boolean isNewWork) {
    landed.add(new Landed(commit, title, isNewWork));
  }

  /**
   * Records that a version of a service goes live now. {@code isBuiltFrom} selects the paths that
   * belong to the service.
   */
  void goLive(Revision version, Predicate<String> isBuiltFrom) {
    rollouts.add(new Shipped.Rollout(now, false));
    versions.add(new Live(version, isBuiltFrom, now));
  }

  /** Notes that the last rollout broke production. */
  void breakProduction() {
    int last = rollouts.size() - 1;
    rollouts.set(last, new Shipped.Rollout(rollouts.get(last).succeededAt(), true));
  }

  Shipped close(String catalog) {
    List<Shipped.Change> changes = new ArrayList<>();
    for (Landed change : landed) {
      String sha = change.commit().sha();
      Instant at =
          versions.stream()
              .filter(live -> live.runs(change.commit()))
              .map(Live::at)
              .findFirst()
              .orElse(null);
      changes.add(new Shipped.Change(sha, change.title(), at, change.isNewWork() && at != null));
    }
    return new Shipped(catalog, List.copyOf(webhooks), List.copyOf(changes), List.copyOf(rollouts));
  }
}
