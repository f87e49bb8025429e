package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A sweep of all rows, as in a recovery, skips only the files that a sweep has left. */
class UnchangedPartitionIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String READS_EVENTS = "erasing in normalized_events, partition 197001";

  /** Keeps the number of rows and the block numbers, so only the files tell of the change. */
  private static final String BRING_BACK =
      "ALTER TABLE normalized_events UPDATE payload = '[\"zquill\"]' WHERE event_id = 'bob' SETTINGS mutations_sync = 2";

  private MigratedDatabase database;
  private Sweeper sweeper;

  @BeforeEach
  void eraseOneOfThree(@TempDir Path directory) {
    database = MigratedDatabase.empty(STACK.clickHouse());
    store("zquill", "zmarsh", "bob");
    sweeper = new Sweeper(database.writer(), ErasureConfigs.in(directory), OutboxConfig.NONE);
    erase("zquill");
    assertThat(sweep()).contains(READS_EVENTS);
  }

  @AfterEach
  void close() {
    sweeper.close();
  }

  @Test
  void itIsReadAgainOnlyForANewErasure() {
    assertThat(sweep()).doesNotContain(READS_EVENTS);

    erase("zmarsh");
    sweep();

    assertThat(payloadsWith("zmarsh")).isZero();
    assertThat(sweep()).doesNotContain(READS_EVENTS);
  }

  @Test
  void aMutationOfOtherRowsIsNoChange() {
    database.run(BRING_BACK.replace("'bob'", "'nobody'"));

    assertThat(sweep()).doesNotContain(READS_EVENTS);
  }

  @Test
  void aChangeThatTheSweepsOfNewRowsMissIsFound() {
    database.run(BRING_BACK);
    store("carol");
    sweeper.sweepNew(_ -> {});
    erase("zmarsh");
    sweep();
    assertThat(payloadsWith("zquill")).as("after the search for the new name").isOne();

    sweep();

    assertThat(payloadsWith("zquill")).isZero();
  }

  @Test
  void aChangeThatKeepsTheRowCountAndTheBlockNumbersIsFound() {
    database.run(BRING_BACK);

    sweep();

    assertThat(payloadsWith("zquill")).isZero();
  }

  @Test
  void aRowThatArrivesDuringASweepIsLeftToTheNext() {
    erase("zmarsh");
    AtomicBoolean isStored = new AtomicBoolean();
    // The filter for the new name passes over the row, as if it had come after the scan.
    sweeper.sweep(
        step -> {
          if (step.equals(READS_EVENTS) && !isStored.getAndSet(true)) {
            store("zquill again");
          }
        });
    assertThat(payloadsWith("zquill")).isOne();

    sweep();

    assertThat(payloadsWith("zquill")).isZero();
  }

  private void store(String... names) {
    EventLoader events = new EventLoader(database.writer());
    for (String name : names) {
      events.add(
          new EventIdentity("acme", "custom-shop", name.replace(' ', '-')),
          "paid",
          "{\"by\": \"" + name + "\"}",
          Instant.parse("2026-03-02T00:00:00Z"));
    }
    events.flush();
  }

  private void erase(String name) {
    sweeper.erasures().add(List.of(new Term(name, false, "")));
  }

  private List<String> sweep() {
    List<String> steps = new ArrayList<>();
    sweeper.sweep(steps::add);
    return steps;
  }

  private long payloadsWith(String name) {
    return Long.parseLong(
        database.value(
            "SELECT count() FROM normalized_events WHERE payload LIKE '%" + name + "%'"));
  }
}
