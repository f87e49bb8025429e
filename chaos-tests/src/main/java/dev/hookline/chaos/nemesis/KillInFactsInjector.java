package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.testsupport.proxy.RequestHold;
import java.time.Duration;

/**
 * Kills the worker in the middle of an update of the facts, while a proxy in front of ClickHouse
 * holds back one of its inserts. The insert is released after the restart, so it may arrive late.
 */
final class KillInFactsInjector implements FaultInjector.OneShot {

  private static final String TABLE = "fact_pull_requests";
  private static final String WRITING =
      "SELECT count() FROM fact_scopes FINAL WHERE state = 'writing'";

  private final ChaosStack stack;
  private RequestHold hold;

  KillInFactsInjector(ChaosStack stack) {
    this.stack = stack;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    // Match the INSERT too, because a SELECT may have the table's name in its URL as a parameter.
    hold = stack.proxy(ChaosStack.WORKER_PROXY).hold("INSERT+INTO+" + TABLE);
    Await.until("an insert into " + TABLE, () -> hold.waitingCount(Duration.ofSeconds(15)) > 0);
    long pid = KillInjector.kill(stack.worker());
    String scopes = stack.sql().text(WRITING, "TSV").strip();
    if (scopes.equals("0")) {
      throw new FaultHadNoEffectException("no scope was being written at the kill");
    }
    return "the worker (pid %d) was killed with %s scopes half written".formatted(pid, scopes);
  }

  @Override
  public void heal() {
    try {
      KillInjector.restartIfDead(stack.worker());
    } finally {
      if (hold != null) {
        hold.release();
      }
    }
  }
}
