package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.testsupport.proxy.RequestHold;
import dev.hookline.testsupport.proxy.ResponseCounter;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Simulates a zombie TaskManager, which still writes after Flink has replaced it. The injector
 * holds back an insert in the proxy, pauses the TaskManager, and releases the insert once the job
 * is writing from another TaskManager.
 */
final class ZombieInjector implements FaultInjector.OneShot {

  /**
   * How long the first of two attempts waits for ClickHouse's response to the held insert. The wait
   * is short because the injector may have paused the wrong TaskManager. The one that sent the
   * insert then aborts it, and no response comes.
   */
  private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(20);

  private final ChaosStack stack;
  private final PauseInjector pause;

  ZombieInjector(ChaosStack stack, PauseInjector pause) {
    this.stack = stack;
    this.pause = pause;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, IOException, InterruptedException {
    try {
      return attempt(FIRST_RESPONSE_TIMEOUT);
    } catch (FaultHadNoEffectException e) {
      // The insert may have come from the other TaskManager. Now only one of them has tasks.
      heal();
      return attempt(Await.TIMEOUT) + "; first attempt: " + e.getMessage();
    }
  }

  private String attempt(Duration responseTimeout)
      throws FaultHadNoEffectException, IOException, InterruptedException {
    awaitNewEvent(); // the job may still be recovering from an earlier fault
    ResponseCounter oldInserts = stack.proxy("clickhouse").watch(EventRows.TABLE, "HTTP/1.1 200");
    try (RequestHold hold = stack.proxy("clickhouse").holdOne(EventRows.TABLE)) {
      try (oldInserts) { // once closed, it counts only the responses to earlier requests
        Await.until("an insert of events", () -> hold.held() > 0);
      }
      String paused = pause.inject();
      awaitNewEvent();
      long answered = oldInserts.seen();
      hold.release();
      Await.value(
          "a 200 response to the old insert",
          responseTimeout,
          () -> Optional.of(oldInserts.seen()).filter(seen -> seen > answered));
      awaitNewEvent();
      return paused + "; its insert got a 200 between two writes of its successor";
    }
  }

  /**
   * Waits until ClickHouse contains an event that a gateway received after this call began, which
   * proves that the job is writing.
   */
  private void awaitNewEvent() throws FaultHadNoEffectException, InterruptedException {
    String sql =
        "SELECT 1 FROM %s WHERE toUnixTimestamp64Milli(received_at) > %d LIMIT 1"
            .formatted(EventRows.TABLE, System.currentTimeMillis());
    Await.until("the job to write a new event", () -> !stack.sql().text(sql, "TSV").isBlank());
  }

  @Override
  public void heal() {
    pause.heal();
  }
}
