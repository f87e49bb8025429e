package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.flink.FlinkClient.CompletedCheckpoint;
import dev.hookline.standalone.servers.Service;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.RequestHold;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Kills the working TaskManager with SIGKILL after a checkpoint has completed and before its
 * commits are done. The proxy holds the inserts of events, which the job sends only after their
 * checkpoint has completed.
 */
final class KillBeforeCommit implements Worker {

  /** The sink's client times out after 20 s, so it may have abandoned an older request. */
  private static final Duration STILL_WANTED = Duration.ofSeconds(15);

  /** Inserts arrive after their checkpoint has completed; Flink reports it within 0.2 s. */
  private static final Duration FLINK_SAYS_SO = Duration.ofSeconds(5);

  private static final String INSERT =
      "an insert of a checkpoint that completed after the hold began";

  private final Victim victims;
  private final FaultyProxy clickHouse;
  private final Await.Look<CompletedCheckpoint> newest;
  private final Duration timeout;
  private RequestHold hold;
  private long before;
  private Service victim;
  private Instant killed;

  /**
   * @param victims finds the process that writes
   * @param clickHouse the proxy for its inserts
   * @param newest the newest completed checkpoint that Flink reports
   * @param timeout within which Flink reports the checkpoint whose inserts have arrived
   */
  KillBeforeCommit(
      Victim victims,
      FaultyProxy clickHouse,
      Await.Look<CompletedCheckpoint> newest,
      Duration timeout) {
    this.victims = victims;
    this.clickHouse = clickHouse;
    this.newest = newest;
    this.timeout = timeout;
  }

  static KillBeforeCommit on(ChaosStack stack) {
    return new KillBeforeCommit(
        Victim.workingTaskManager(stack),
        stack.proxy("clickhouse"),
        () -> stack.flink().latestCheckpoint().value(),
        FLINK_SAYS_SO);
  }

  @Override
  public String strike() throws DidNotBite, InterruptedException {
    victims.find(); // without a working TaskManager there are no inserts
    long giveUp = System.nanoTime() + Await.LIMIT.toNanos();
    CompletedCheckpoint checkpoint = Await.seen(INSERT, this::held);
    // Found after the wait, because the other TaskManager may have taken over during it.
    victim = victims.find();
    while (hold.standing(STILL_WANTED) == 0
        && !hold.isReleased()
        && System.nanoTime() - giveUp < 0) {
      // The job restarted during the search for its TaskManager and abandoned that insert.
      hold.release();
      checkpoint = Await.seen(INSERT, this::held);
      victim = victims.find();
    }
    long pid = victim.pid();
    long standing = hold.standing(STILL_WANTED);
    killed = Instant.now();
    victim.kill();
    if (ProcessState.exists(pid)) {
      throw new DidNotBite(victim.name() + " with pid " + pid + " is still there after SIGKILL");
    }
    if (standing == 0 || hold.isReleased() || hold.standing(Await.LIMIT) == 0) {
      // The insert may have passed before the kill, which then tested nothing special.
      throw new DidNotBite(
          "the proxy held no insert of events any more when " + victim.name() + " was killed");
    }
    return victim.name()
        + " was killed after checkpoint "
        + checkpoint.id()
        + " had completed (the newest before the hold: "
        + (before < 0 ? "none" : before)
        + "), with "
        + standing
        + " inserts of events at the proxy";
  }

  /**
   * Holds inserts until one belongs to a checkpoint that completed after the hold began. If a held
   * insert belongs to an earlier checkpoint, the hold is released: until that insert is done, no
   * other checkpoint completes.
   */
  private Optional<CompletedCheckpoint> held() throws IOException {
    if (hold == null || hold.isReleased()) {
      before = newest.look().map(CompletedCheckpoint::id).orElse(-1L);
      hold = clickHouse.hold(InsertWorker.EVENTS);
    }
    long standing = hold.standing(STILL_WANTED);
    if (standing == 0) {
      return Optional.empty();
    }
    Optional<CompletedCheckpoint> later = newest.look().filter(one -> one.id() > before);
    if (later.isEmpty() && hold.standing(timeout) < standing) {
      hold.release();
    }
    return later;
  }

  /** Also present if the kill was too late. */
  @Override
  public Optional<Instant> struckAt() {
    return Optional.ofNullable(killed);
  }

  @Override
  public void heal() {
    if (hold != null) {
      hold.release();
    }
    if (victim != null && !victim.isAlive()) {
      victim.restart();
    }
  }

  @Override
  public boolean endsByItself() {
    return true;
  }
}
